package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A full disk: acknowledged messages stay, others are refused with a clear answer, and the server
 * continues when there is room again. Mounts a small file system, which only root may do.
 */
@Proof
@Execution(ExecutionMode.CONCURRENT)
class FullDiskIT {
    private static final int DISK_MEBIBYTES = 160;
    private static final int BALLAST_MEBIBYTES = 120;
    private static final int MESSAGE_OCTETS = 1 << 20;
    private static final List<String> JVM = List.of("-Xmx256m");
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    @TempDir private Path folder;
    private Path disk = Path.of("");

    @BeforeEach
    void mount() throws IOException, InterruptedException {
        disk = Files.createDirectory(folder.resolve("disk"));
        boolean isMounted =
                run(
                        "mount",
                        "-t",
                        "tmpfs",
                        "-o",
                        "size=" + DISK_MEBIBYTES + "m",
                        "tmpfs",
                        "" + disk);
        if (!isMounted) {
            System.out.println("FullDiskIT: skipped, because this user may not mount a tmpfs");
        }
        assumeTrue(isMounted, "this user may not mount a tmpfs");
    }

    @AfterEach
    void unmount() throws IOException, InterruptedException {
        run("umount", "-l", disk.toString());
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void refusesMessagesAndLosesNone() throws IOException, InterruptedException {
        Path ballast = disk.resolve("ballast");
        writeOctets(ballast, BALLAST_MEBIBYTES << 20);
        int port = CulverProcess.freePort();
        int stored;
        try (CulverProcess culver = serve(port);
                ImapClient client = CulverProcess.logIn(port)) {
            int count = 0;
            Response refused = append(client, 1);
            while (refused.isOk()) {
                count++;
                refused = append(client, count + 1);
            }
            assertTrue(refused.status().contains("NO [UNAVAILABLE]"), refused.status());
            assertTrue(count > 0);
            assertHas(client, count);
            client.command("FETCH 1 BODY[]").orThrow(); // unread mail, although it cannot be marked

            Files.delete(ballast);
            long end = System.nanoTime() + RECOVERY.toNanos();
            Response again = append(client, count + 1);
            while (!again.isOk() && System.nanoTime() < end) {
                again = append(client, count + 1);
            }
            assertTrue(again.isOk(), () -> culver.output());
            stored = count + 1;
            assertHas(client, stored);
            culver.kill();
        }
        try (CulverProcess culver = serve(port);
                ImapClient client = CulverProcess.logIn(port)) {
            assertHas(client, stored);
            assertTrue(culver.isAlive());
        }
    }

    /** The MTA sends a refused message again until there is room. */
    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void leavesMailToTheMtaUntilThereIsRoom() throws IOException, InterruptedException {
        Path ballast = disk.resolve("ballast");
        writeOctets(ballast, BALLAST_MEBIBYTES << 20);
        int port = CulverProcess.freePort();
        int lmtpPort = CulverProcess.freePort();
        List<String> arguments = new ArrayList<>(List.of(arguments(port)));
        arguments.add("--lmtp-port=" + lmtpPort);
        try (CulverProcess culver = CulverProcess.start(JVM, arguments.toArray(String[]::new));
                var mta = new LmtpClient(CulverProcess.loopback(lmtpPort));
                ImapClient client = CulverProcess.logIn(port)) {
            mta.greet();
            int count = 0;
            String reply = deliver(mta, 1);
            while (reply.startsWith("250")) {
                count++;
                reply = deliver(mta, count + 1);
            }
            assertTrue(reply.startsWith("452 4.3.1"), reply);
            assertTrue(count > 0);

            Files.delete(ballast);
            long end = System.nanoTime() + RECOVERY.toNanos();
            while (!reply.startsWith("250") && System.nanoTime() < end) {
                reply = deliver(mta, count + 1);
            }
            assertTrue(reply.startsWith("250"), () -> culver.output());
            List<ResponseLine> subjects = subjects(client);
            assertEquals(count + 1, subjects.size());
            for (int i = 0; i <= count; i++) {
                String subject = subjects.get(i).text();
                assertTrue(subject.contains("Subject: " + (i + 1) + "\r"), subject);
            }
        }
    }

    private static String deliver(LmtpClient mta, int number) throws IOException {
        String trace = "Received: by mx.example.org (Postfix) id A" + number + "; today\r\n";
        String message = new String(message(number), StandardCharsets.US_ASCII);
        return mta.deliver(
                CulverProcess.ACCOUNT, (trace + message).getBytes(StandardCharsets.US_ASCII));
    }

    private static List<ResponseLine> subjects(ImapClient client) {
        client.command("SELECT INBOX").orThrow();
        return client.command("FETCH 1:* BODY.PEEK[HEADER.FIELDS (SUBJECT)]").orThrow().untagged();
    }

    /** A load balancer would keep users from reading their mail. */
    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void staysReady() throws IOException, InterruptedException {
        int management = CulverProcess.freePort();
        Path config =
                Files.writeString(
                        folder.resolve("culver.yml"),
                        "culver: {management: {enabled: true, port: " + management + "}}");
        List<String> arguments = new ArrayList<>(List.of(arguments(0)));
        arguments.add("--config=" + config);
        try (CulverProcess _ = CulverProcess.start(JVM, arguments.toArray(String[]::new));
                HttpClient http = HttpClient.newHttpClient()) {
            fill(disk.resolve("ballast"));
            var readiness = URI.create("http://127.0.0.1:" + management + "/health/readiness");
            var response =
                    http.send(HttpRequest.newBuilder(readiness).build(), BodyHandlers.ofString());
            assertEquals(200, response.statusCode(), response.body());
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void doesNotStartOnAFullDisk() throws IOException, InterruptedException {
        fill(disk.resolve("ballast"));
        try (CulverProcess culver = CulverProcess.launch(JVM, arguments(0))) {
            assertNotEquals(0, culver.exit());
            List<String> lines =
                    culver.output().lines().filter(line -> line.startsWith("culver: ")).toList();
            assertEquals(1, lines.size(), culver::output);
            assertTrue(lines.getFirst().contains("No space left on device"), culver::output);
        }
    }

    private CulverProcess serve(int port) throws IOException, InterruptedException {
        return CulverProcess.start(JVM, arguments(port));
    }

    private String[] arguments(int port) {
        return new String[] {
            "serve",
            "--store=embedded",
            "--data=" + disk.resolve("data"),
            "--port=" + port,
            "--insecure-plaintext-login",
            "--account=" + CulverProcess.ACCOUNT,
            "--password=" + CulverProcess.PASSWORD
        };
    }

    private static Response append(ImapClient client, int number) {
        return client.append("INBOX", message(number));
    }

    /** A message that does not compress. */
    private static byte[] message(int number) {
        var random = new SplittableRandom(number);
        byte[] octets = new byte[MESSAGE_OCTETS];
        for (int i = 0; i < octets.length; i++) {
            octets[i] =
                    (byte) (i % 78 == 76 ? '\r' : i % 78 == 77 ? '\n' : 33 + random.nextInt(90));
        }
        byte[] header = ("Subject: " + number + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(header, 0, octets, 0, header.length);
        return octets;
    }

    private static void assertHas(ImapClient client, int messages) {
        client.command("SELECT INBOX").orThrow();
        for (int number = 1; number <= messages; number++) {
            var line =
                    client.command("FETCH " + number + " BODY.PEEK[]").orThrow().untagged().stream()
                            .filter(it -> it.text().contains("FETCH"))
                            .findFirst()
                            .orElseThrow();
            assertArrayEquals(message(number), line.literal());
        }
        assertFalse(client.command("FETCH " + (messages + 1) + " UID").isOk());
    }

    private static void writeOctets(Path file, int count) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] piece = new byte[1 << 20];
            for (int written = 0; written < count; written += piece.length) {
                out.write(piece);
            }
        }
    }

    private static void fill(Path file) throws IOException {
        FileStore store = Files.getFileStore(file.getParent());
        try (OutputStream out = Files.newOutputStream(file)) {
            while (true) {
                out.write(new byte[4096]);
            }
        } catch (IOException full) {
            assertEquals(0, store.getUsableSpace(), full::toString);
        }
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start().waitFor() == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }
}
