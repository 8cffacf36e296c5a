package io.culver.lmtp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The disk for incoming messages is full: the MTA keeps those that do not fit in memory. Needs a
 * small file system, which only root may mount.
 */
@Tag("slow")
class FullDiskTest {
    private static final String LINE = "x".repeat(998) + "\r\n";

    @TempDir private Path folder;
    private Path disk = Path.of("");

    @BeforeEach
    void mount() throws IOException, InterruptedException {
        disk = Files.createDirectory(folder.resolve("disk"));
        boolean isMounted = run("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", "" + disk);
        if (!isMounted) {
            System.out.println("FullDiskTest: skipped, as this user may not mount a tmpfs");
        }
        assumeTrue(isMounted, "this user may not mount a tmpfs");
    }

    @AfterEach
    void unmount() throws IOException, InterruptedException {
        run("umount", "-l", disk.toString());
    }

    @Test
    void defersOnlyMessagesThatDoNotFit() throws IOException {
        try (var host = new DeliveryHost(disk);
                LmtpClient client = host.connect()) {
            host.addAccount("ada@example.org", "INBOX");
            client.greet();
            String reply = client.deliver("ada@example.org", message(1800));
            assertTrue(reply.startsWith("452 4.3.1"), reply);
            assertEquals("250 2.0.0 Delivered", client.deliver("ada@example.org", message(600)));
            assertEquals(1, host.messages("ada@example.org", "INBOX").size());
        }
    }

    private static byte[] message(int lines) {
        return LINE.repeat(lines).getBytes(US_ASCII);
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start().waitFor() == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }
}
