package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Thunderbird, mbsync and getmail across a forced promotion that loses the last mail, and across
 * its rescue.
 */
@Proof
class PromotedClientsIT {
    private static final int OLD = 30;
    private static final int SKIPPED = 77;

    @TempDir private Path folder;

    private final int port = CulverProcess.freePort();
    private final int tlsPort = CulverProcess.freePort();
    private final int sitePort = CulverProcess.freePort();
    private final List<CulverProcess> processes = new ArrayList<>();
    private final List<String> subjects = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(CulverProcess::close);
    }

    /** The site that users reach has the known ports. */
    private CulverProcess serve(String site, boolean isReached)
            throws IOException, InterruptedException {
        var certificate = SelfSignedCertificate.in(folder, Instant.now());
        processes.add(
                CulverProcess.start(
                        "serve",
                        "--data=" + folder.resolve(site),
                        "--insecure-plaintext-login",
                        "--port=" + (isReached ? port : 0),
                        "--tls-port=" + (isReached ? tlsPort : 0),
                        "--site-port=" + (site.equals("a") ? sitePort : 0),
                        "--certificate=" + certificate.certificate(),
                        "--key=" + certificate.key()));
        return processes.getLast();
    }

    private String run(String site, String... words) throws IOException, InterruptedException {
        return CulverProcess.run(
                Stream.concat(Stream.of(words), Stream.of("--data=" + folder.resolve(site)))
                        .toArray(String[]::new));
    }

    private void append(String subject) {
        subjects.add(subject);
        try (ImapClient client = CulverProcess.logIn(port)) {
            client.append(
                            "INBOX",
                            "From: ada@example.org\r\nMessage-ID: <%1$s@example.org>\r\nSubject: %1$s\r\n\r\nText\r\n"
                                    .formatted(subject)
                                    .getBytes(StandardCharsets.US_ASCII))
                    .orThrow();
        }
    }

    @Test
    void loadNothingAgainAndMissNothing() throws IOException, InterruptedException {
        configure();
        CulverProcess primary = serve("a", true);
        CulverProcess standby = serve("b", false);
        run("a", "account", "add", CulverProcess.ACCOUNT, "--password=" + CulverProcess.PASSWORD);
        IntStream.range(0, OLD).forEach(it -> append("old" + it));
        run(
                "b",
                "site",
                "follow",
                "127.0.0.1:" + sitePort,
                "--invitation="
                        + Files.writeString(
                                folder.resolve("invitation"), run("a", "site", "add", "b")));
        Eventually.eventually(() -> run("b", "site", "status").contains("every change"));
        run("b", "site", "pause");
        append("seenAndLost");
        Process thunderbird = startThunderbird();
        try (BufferedReader output = thunderbird.inputReader();
                Writer input = thunderbird.outputWriter()) {
            List<String> lines = new ArrayList<>();
            if (MovedThunderbirdIT.readUntilAsked(output, lines)) {
                fetch();
                Map<Path, String> before = files("mbsync");
                before.values().removeIf(it -> !it.startsWith("old"));
                append("lost");
                primary.kill();
                run("b", "site", "promote", "--force");
                standby.stop();
                serve("b", true);
                append("later");
                fetch();
                input.append("\n").flush();
                assertTrue(MovedThunderbirdIT.readUntilAsked(output, lines), lines::toString);
                serve("a", false);
                assertTrue(run("a", "site", "status").contains("role: fenced"));
                assertTrue(run("b", "site", "rescue").contains("2 messages rescued"));
                fetch();
                input.append("\n").flush();
                MovedThunderbirdIT.readUntilAsked(output, lines);
                check(before);
            }
            int exit = thunderbird.waitFor();
            assumeFalse(exit == SKIPPED, lines::toString);
            assertEquals(0, exit, () -> String.join("\n", lines));
        } finally {
            thunderbird.descendants().forEach(ProcessHandle::destroyForcibly);
            thunderbird.destroyForcibly();
        }
    }

    private Process startThunderbird() throws IOException {
        return new ProcessBuilder(
                        "src/test/clients/run",
                        "--port=" + port,
                        "--tls-port=" + tlsPort,
                        "--user=" + CulverProcess.ACCOUNT,
                        "--password=" + CulverProcess.PASSWORD,
                        "--moves",
                        "thunderbird_promoted")
                .redirectErrorStream(true)
                .start();
    }

    private void check(Map<Path, String> before) throws IOException {
        assertEquals(OLD, before.size());
        assertTrue(files("mbsync").entrySet().containsAll(before.entrySet()));
        assertEquals(
                subjects.stream().sorted().toList(),
                files("mbsync").values().stream().sorted().toList());
        // A rescued message has a new UID, and getmail has kept its first copy.
        assertEquals(
                Stream.concat(subjects.stream(), Stream.of("seenAndLost")).sorted().toList(),
                files("getmail").values().stream().sorted().toList());
    }

    private void configure() throws IOException {
        Files.createDirectories(folder.resolve("mbsync"));
        Files.createDirectories(folder.resolve("getmail"));
        Files.writeString(
                folder.resolve("mbsyncrc"),
                """
                IMAPStore far
                Host 127.0.0.1
                Port %s
                User %s
                Pass "%s"
                SSLType None
                AuthMechs LOGIN

                MaildirStore near
                Inbox %s/mbsync/INBOX

                Channel all
                Far :far:INBOX
                Near :near:INBOX
                Create Near
                Expunge Near
                SyncState *
                """
                        .formatted(port, CulverProcess.ACCOUNT, CulverProcess.PASSWORD, folder));
        Files.writeString(
                folder.resolve("getmailrc"),
                """
                [retriever]
                type = SimpleIMAPRetriever
                server = 127.0.0.1
                port = %s
                username = %s
                password = %s
                [destination]
                type = MDA_external
                path = /bin/sh
                arguments = ("-c", "cat > $(mktemp -p %s/getmail)")
                allow_root_commands = true
                [options]
                read_all = false
                """
                        .formatted(port, CulverProcess.ACCOUNT, CulverProcess.PASSWORD, folder));
    }

    private void fetch() throws IOException, InterruptedException {
        Programs.run(
                0,
                "",
                List.of(
                        Programs.require("mbsync"),
                        "-c",
                        folder.resolve("mbsyncrc").toString(),
                        "all"));
        Programs.run(0, "", List.of(Programs.require("getmail"), "--getmaildir=" + folder));
    }

    /** The subject of each message that a program has stored. */
    private Map<Path, String> files(String program) throws IOException {
        Map<Path, String> found = new HashMap<>();
        try (Stream<Path> all = Files.walk(folder.resolve(program))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Pattern.compile("Subject: (\\w+)")
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(it -> found.put(file, it.group(1)));
            }
        }
        return found;
    }
}
