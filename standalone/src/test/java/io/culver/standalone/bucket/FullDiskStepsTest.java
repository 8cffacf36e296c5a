package io.culver.standalone.bucket;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Full disk" in the manual on a volume of its own, which only root may mount. */
@Proof
class FullDiskStepsTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final int EXPUNGED = 20;

    @TempDir private Path disk;

    @BeforeEach
    void mount() throws InterruptedException {
        assumeTrue(
                system("mount", "-t", "tmpfs", "-o", "size=160m", "tmpfs", "" + disk),
                "this user may not mount a tmpfs");
    }

    @AfterEach
    void unmount() throws InterruptedException {
        system("umount", "-l", "" + disk);
    }

    @Test
    void aVolumeThatMailHasFilledCanBeEmptied() throws IOException {
        List<byte[]> kept = new ArrayList<>();
        Path ballast = Files.write(disk.resolve("ballast"), new byte[120 * MEBIBYTE]);
        try (CulverServer server = Commands.serve(data())) {
            try (var administration = AdministrationClient.open(data())) {
                Commands.addAccount(administration, "ada");
            }
            try (ImapClient client = BucketServer.inbox(server)) {
                appendUntilRefused(client, kept);
                assertTrue(kept.size() > 1, "a quarter of the volume is room for mail");
                Commands.refuses("to another disk", words("backup " + disk.resolve("backup")));
                Files.delete(ballast);
                eventually(() -> appendUntilRefused(client, kept) > 100);
            }
        }
        try (CulverServer server = Commands.serve(data())) {
            deleteSome(server, kept);
            deleteMost(server, kept.size());
            Commands.run(0, words("account delete ada --now"));
            eventually(() -> free() > 140 * MEBIBYTE);
        }
    }

    private void deleteSome(CulverServer server, List<byte[]> kept) {
        long full = free();
        try (ImapClient client = BucketServer.inbox(server)) {
            client.command("COPY 1 Trash").orThrow();
            client.command("STORE 1:" + EXPUNGED + " +FLAGS (\\Deleted)").orThrow();
            client.command("EXPUNGE").orThrow();
            kept.subList(0, EXPUNGED).clear();

            Commands.output(2, words("account retention ada 1d --now"));
            assertEquals(
                    List.of("retention: 0d"),
                    Commands.run(0, words("account retention ada 0d --now")));
            Commands.run(0, words("account retention ada default"));

            eventually(() -> free() > full + EXPUNGED / 2 * MEBIBYTE);
            byte[] late = BucketServer.mail(0, MEBIBYTE);
            eventually(() -> client.append("INBOX", late).isOk());
            kept.add(late);
            BucketServer.assertMail(kept, client);
        }
        Commands.run(0, words("account verify ada --content"));
    }

    /** Leaves one message in INBOX, and the one in Trash. */
    private void deleteMost(CulverServer server, int count) {
        try (ImapClient client = BucketServer.inbox(server)) {
            client.command("STORE 2:" + count + " +FLAGS.SILENT (\\Deleted)").orThrow();
            client.command("EXPUNGE").orThrow();
        }
        Commands.run(0, words("account retention ada 0d --now"));
        eventually(() -> free() > 80 * MEBIBYTE);
        assertEquals(
                "ada@example.org: rebuilt (2 messages)",
                Commands.run(0, words("search rebuild ada@example.org")).getLast());
    }

    /** Returns the number of all messages. */
    private static int appendUntilRefused(ImapClient client, List<byte[]> kept) {
        while (true) {
            byte[] mail = BucketServer.mail(kept.size() + 1, MEBIBYTE);
            Response response = client.append("INBOX", mail);
            if (!response.isOk()) {
                String status = response.status();
                assertTrue(status.contains("NO [UNAVAILABLE] The store's disk is full"), status);
                return kept.size();
            }
            kept.add(mail);
        }
    }

    private Path data() {
        return disk.resolve("data");
    }

    private long free() {
        return disk.toFile().getUsableSpace();
    }

    private String[] words(String command) {
        return Stream.concat(Stream.of(command.split(" ", -1)), Stream.of("--data=" + data()))
                .toArray(String[]::new);
    }

    private static boolean system(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }
}
