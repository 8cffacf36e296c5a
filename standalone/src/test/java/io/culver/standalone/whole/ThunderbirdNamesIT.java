package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.culver.standalone.Culver;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Thunderbird knows an account below {@code INBOX.} from a server without UTF8=ACCEPT. Then a
 * server with the standard settings has it, where only the account has that form.
 */
@Proof
class ThunderbirdNamesIT {
    private static final int SKIPPED = 77;

    @TempDir private Path folder;

    private final int port = CulverProcess.freePort();
    private final int tlsPort = CulverProcess.freePort();

    @Test
    void keepsItsFolders() throws IOException, InterruptedException {
        String result = move("--no-utf8");
        assertTrue(result.contains("PASS thunderbird_names"), result);
    }

    /** The reason for {@code culver.names.utf8}. */
    @Test
    void loadsAFolderAgainIfUtf8IsOffered() throws IOException, InterruptedException {
        String result = move();
        assertTrue(result.contains("loaded again: INBOX.Lists.Bücher"), result);
    }

    /** Returns what the client has printed. */
    private String move(String... options) throws IOException, InterruptedException {
        try (CulverProcess old = serve("{names: {separator: ., prefix: INBOX., utf8: false}}")) {
            fill();
            Process client = startClient();
            try (BufferedReader output = client.inputReader();
                    Writer input = client.outputWriter()) {
                var printed = new StringBuilder();
                if (readUntilAsked(output, printed)) {
                    Stream<String> command =
                            Stream.of(
                                    "account",
                                    "names",
                                    CulverProcess.ACCOUNT,
                                    "--data=" + folder.resolve("data"),
                                    "--separator=.",
                                    "--prefix=INBOX.");
                    assertEquals(
                            0,
                            Culver.run(
                                    Stream.concat(command, Stream.of(options))
                                            .toArray(String[]::new)));
                    old.stop();
                    try (CulverProcess _ = serve("{names: {utf8: true}}")) {
                        input.write("\n");
                        input.flush();
                        var _ = readUntilAsked(output, printed);
                    }
                }
                assumeFalse(client.waitFor() == SKIPPED, printed::toString);
                return printed.toString();
            } finally {
                client.descendants().forEach(ProcessHandle::destroyForcibly);
                client.destroyForcibly();
            }
        }
    }

    private CulverProcess serve(String settings) throws IOException, InterruptedException {
        var certificate = SelfSignedCertificate.in(folder, Instant.now());
        return CulverProcess.start(
                "serve",
                "--config="
                        + Files.writeString(folder.resolve("culver.yml"), "culver: " + settings),
                "--data=" + folder.resolve("data"),
                "--port=" + port,
                "--tls-port=" + tlsPort,
                "--certificate=" + certificate.certificate(),
                "--key=" + certificate.key(),
                "--account=" + CulverProcess.ACCOUNT,
                "--password=" + CulverProcess.PASSWORD);
    }

    private void fill() {
        try (ImapClient user = ImapClient.connectTlsTrustingAll(CulverProcess.loopback(tlsPort))) {
            user.read();
            user.login(CulverProcess.ACCOUNT, CulverProcess.PASSWORD).orThrow();
            for (String mailbox : List.of("INBOX.Lists", "INBOX.Lists.B&APw-cher")) {
                user.command("CREATE " + mailbox).orThrow();
                user.command("SUBSCRIBE " + mailbox).orThrow();
                user.append(
                                mailbox,
                                "Subject: Letter\r\n\r\nText\r\n"
                                        .getBytes(StandardCharsets.US_ASCII))
                        .orThrow();
            }
        }
    }

    private Process startClient() throws IOException {
        return new ProcessBuilder(
                        "src/test/clients/run",
                        "--port=" + port,
                        "--tls-port=" + tlsPort,
                        "--user=" + CulverProcess.ACCOUNT,
                        "--password=" + CulverProcess.PASSWORD,
                        "--moves",
                        "thunderbird_names")
                .redirectErrorStream(true)
                .start();
    }

    /** Reads up to the request to move the account, or to the end. */
    private static boolean readUntilAsked(BufferedReader output, StringBuilder printed)
            throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            System.out.println(line);
            printed.append(line).append('\n');
            if (line.contains("press Enter")) {
                return true;
            }
        }
        return false;
    }
}
