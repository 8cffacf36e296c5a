package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.standalone.Culver;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An account moves from an embedded store to Cassandra while Thunderbird has it open, as {@code
 * docs/moving-in/between-culvers.md} describes it. Thunderbird goes on with the new server, and
 * loads only new mail.
 */
@Proof
class MovedThunderbirdIT {
    private static final int MESSAGES =
            Integer.getInteger("moved.messages", ProofSize.of(200, 2_000));
    private static final int SKIPPED = 77;

    @TempDir private Path folder;

    private final int port = CulverProcess.freePort();
    private final int tlsPort = CulverProcess.freePort();

    @Test
    void loadsNothingAgain() throws IOException, InterruptedException {
        InetSocketAddress cassandra = CassandraNode.shared().contactPoint();
        Path old = folder.resolve("old");
        List<String> account =
                List.of(
                        "--data=" + old,
                        "--account=" + CulverProcess.ACCOUNT,
                        "--password=" + CulverProcess.PASSWORD);
        try (CulverProcess source = serve(port, tlsPort, account)) {
            run("import", "--data=" + old, "--account=" + CulverProcess.ACCOUNT, mail().toString());
            Process client = startClient();
            try (BufferedReader output = client.inputReader();
                    Writer input = client.outputWriter()) {
                List<String> lines = new ArrayList<>();
                if (readUntilAsked(output, lines)) {
                    try (CulverProcess _ = move(source, old, cassandra)) {
                        input.write("\n");
                        input.flush();
                        readUntilAsked(output, lines);
                    }
                }
                int exit = client.waitFor();
                assumeFalse(exit == SKIPPED, lines::toString);
                assertEquals(0, exit, () -> String.join("\n", lines));
            } finally {
                client.descendants().forEach(ProcessHandle::destroyForcibly);
                client.destroyForcibly();
            }
        }
    }

    private CulverProcess serve(int port, int tlsPort, List<String> options)
            throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "serve",
                                "--port=" + port,
                                "--tls-port=" + tlsPort,
                                "--certificate=" + certificate().certificate(),
                                "--key=" + certificate().key()));
        arguments.addAll(options);
        return CulverProcess.start(arguments.toArray(String[]::new));
    }

    private SelfSignedCertificate certificate() throws IOException {
        return SelfSignedCertificate.in(folder, Instant.now());
    }

    /** Moves all accounts to a server with Cassandra, which then gets the old one's address. */
    private CulverProcess move(CulverProcess source, Path old, InetSocketAddress cassandra)
            throws IOException, InterruptedException {
        Path next = folder.resolve("new");
        Path config = folder.resolve("new.yml");
        Files.writeString(
                config,
                String.format(
                        Locale.ROOT,
                        "culver: {store: cassandra, data: \"%s\", cassandra: {contact-points: \"%s:%d\"}}",
                        next,
                        cassandra.getHostString(),
                        cassandra.getPort()));
        List<String> options = List.of("--config=" + config);
        try (CulverProcess target =
                serve(CulverProcess.freePort(), CulverProcess.freePort(), options)) {
            Instant began = Instant.now();
            run("account", "move", "--all", "--data=" + old, "--to=" + next);
            System.out.println(
                    "  moved in " + Duration.between(began, Instant.now()).toSeconds() + " s");
            source.stop();
            target.stop();
        }
        return serve(port, tlsPort, options);
    }

    private static void run(String... command) {
        assertEquals(0, Culver.run(command));
    }

    /** Writes an mbox file. */
    private Path mail() throws IOException {
        Path file = folder.resolve("mail.mbox");
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int i = 1; i <= MESSAGES; i++) {
                out.write(
                        """
                        From ada@example.org Thu Jan  1 10:00:00 2026
                        From: Ada <ada@example.org>
                        To: alice@example.org
                        Date: Thu, 1 Jan 2026 10:00:00 +0000
                        Subject: Letter %1$s
                        Message-ID: <%1$s@example.org>

                        This is letter %1$s.
                        %2$s

                        """
                                .formatted(i, ("More about " + i + ".\n").repeat(i % 100)));
            }
        }
        return file;
    }

    private Process startClient() throws IOException {
        return new ProcessBuilder(
                        "src/test/clients/run",
                        "--port=" + port,
                        "--tls-port=" + tlsPort,
                        "--user=" + CulverProcess.ACCOUNT,
                        "--password=" + CulverProcess.PASSWORD,
                        "--moves",
                        "thunderbird_moved")
                .redirectErrorStream(true)
                .start();
    }

    /** Shows the client's output up to the request to move the account, or to the end. */
    @CanIgnoreReturnValue
    static boolean readUntilAsked(BufferedReader output, List<String> lines) throws IOException {
        String line = output.readLine();
        while (line != null) {
            System.out.println(line);
            lines.add(line);
            if (line.contains("press Enter")) {
                return true;
            }
            line = output.readLine();
        }
        return false;
    }
}
