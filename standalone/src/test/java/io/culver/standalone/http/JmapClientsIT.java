package io.culver.standalone.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import rs.ltt.jmap.common.entity.Email;
import rs.ltt.jmap.common.entity.EmailAddress;
import rs.ltt.jmap.common.entity.EmailBodyPart;
import rs.ltt.jmap.common.entity.EmailBodyValue;
import rs.ltt.jmap.common.entity.Identity;
import rs.ltt.jmap.common.entity.filter.EmailFilterCondition;
import rs.ltt.jmap.common.entity.query.EmailQuery;
import rs.ltt.jmap.mua.Mua;
import rs.ltt.jmap.mua.cache.InMemoryCache;

/**
 * Others' libraries log in, list and read INBOX, flag its message, and send a reply. So does
 * mujmap, a finished program. The tests fetch what they need.
 */
@Proof
class JmapClientsIT extends JmapFixture {
    private final int port = ReservedPort.next();
    private SmtpSink relay;
    private Path certificate = Path.of("");

    @Override
    Map<String, Object> settings(Path data) throws IOException {
        var files = SelfSignedCertificate.in(data, Instant.now());
        certificate = files.certificate();
        return Map.of(
                "culver.lmtp.relay",
                "127.0.0.1:" + port,
                "culver.imap.certificate",
                certificate.toString(),
                "culver.imap.key",
                files.key().toString());
    }

    @BeforeEach
    void deliver() throws IOException {
        relay = new SmtpSink(port);
        ada.append("INBOX", "From: Eve <eve@example.com>\nSubject: Ferry\n\nAt nine?\n");
    }

    @AfterEach
    void close() throws IOException {
        relay.close();
    }

    private void assertAnswered() {
        assertEquals("RCPT TO:<eve@example.com>", relay.accepted().getFirst().rcpt());
        assertTrue(relay.accepted().getFirst().text().contains("You wrote: At nine?"));
        assertEquals("* SEARCH 1", ada.imapResponse("EXAMINE INBOX", "SEARCH FLAGGED"));
        assertEquals("* SEARCH 1", ada.imapResponse("EXAMINE Sent", "SEARCH BODY wrote"));
    }

    private void run(Path folder, String script) throws IOException, InterruptedException {
        var command =
                new ProcessBuilder(
                        "sh",
                        "-ec",
                        "cp \"$0\"/* .; " + script + " \"$@\"",
                        Path.of("src/test/jmap").toAbsolutePath().toString(),
                        "localhost:" + api.server.jmap().orElseThrow().getPort(),
                        ada.name(),
                        ada.password());
        var _ = output(command.directory(folder.toFile()));
        assertAnswered();
    }

    private static String output(ProcessBuilder command) throws IOException, InterruptedException {
        Process client = command.redirectErrorStream(true).start();
        String output = new String(client.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, client.waitFor(), output);
        return output;
    }

    /** Follows the manual, and then fetches what IMAP has changed. */
    @Test
    @Timeout(900)
    void mujmap(@TempDir Path folder) throws IOException, InterruptedException {
        String manual =
                Pattern.compile("(?s)```sh\n(.*?)```")
                        .matcher(Files.readString(Path.of("../docs/reference/jmap-programs.md")))
                        .results()
                        .map(it -> it.group(1))
                        .collect(Collectors.joining())
                        .replace("1444", String.valueOf(api.server.jmap().orElseThrow().getPort()))
                        .replace("demo@example.org", ada.name())
                        .replace("secret", ada.password());
        String listed = withMujmap(folder, manual);
        assertTrue(listed.contains("Eve; Ferry (inbox unread)"), listed);
        assertAnswered();

        ada.imap("SELECT INBOX", "STORE 1 FLAGS \\Seen", "MOVE 1 Trash");
        ada.append("INBOX", "From: Eve <eve@example.com>\nSubject: Train\n\nAt ten?\n");
        listed =
                withMujmap(
                        folder.resolve("mail"),
                        "export NOTMUCH_CONFIG=$PWD/.notmuch-config; mujmap -C culver sync; notmuch search from:eve");
        assertTrue(
                listed.contains("Ferry (deleted)") && listed.contains("Train (inbox unread)"),
                listed);
    }

    private static String withMujmap(Path folder, String script)
            throws IOException, InterruptedException {
        String installer = Path.of("src/test/jmap/mujmap.sh").toAbsolutePath().toString();
        return output(
                new ProcessBuilder(
                                "sh",
                                "-ec",
                                ". \"$0\"; export XDG_CACHE_HOME=\"$PWD/.cache\"\n" + script,
                                installer)
                        .directory(folder.toFile()));
    }

    /** Over TLS. RFC 8620 §1.7, §8.1 */
    @Test
    void jmapc(@TempDir Path folder) throws IOException, InterruptedException {
        // Version managers such as pyenv look for this file. jmapc does not install on Python 3.15.
        Files.copy(Path.of("../.python-version"), folder.resolve(".python-version"));
        run(
                folder,
                "python3 -m venv venv; venv/bin/pip install -q jmapc==0.4.0; REQUESTS_CA_BUNDLE='"
                        + certificate
                        + "' venv/bin/python with_jmapc.py");
    }

    @Test
    void jmapJam(@TempDir Path folder) throws IOException, InterruptedException {
        run(
                folder,
                "npm ci --silent --ignore-scripts --no-audit; NODE_EXTRA_CA_CERTS='"
                        + certificate
                        + "' node jam.mjs");
    }

    @Test
    void lttrs() throws ExecutionException, InterruptedException {
        var cache =
                new InMemoryCache() {
                    Email only() {
                        return List.copyOf(emails.values()).getFirst();
                    }

                    Identity identity() {
                        return List.copyOf(identities.values()).getFirst();
                    }
                };
        try (Mua mua =
                Mua.builder()
                        .username(ada.name())
                        .password(ada.password())
                        .accountId(ada.account())
                        .sessionResource(ada.request("/.well-known/jmap").build().uri().toString())
                        .cache(cache)
                        .build()) {
            EmailQuery inbox =
                    EmailQuery.of(
                            EmailFilterCondition.builder().inMailbox(ada.id("INBOX")).build(),
                            true);
            mua.refreshIdentities().get();
            mua.query(inbox).get();
            Email email = cache.only();
            assertTrue(mua.setKeyword(List.of(email), "$flagged").get());
            mua.query(inbox).get();
            assertEquals(Map.of("$flagged", true), cache.only().getKeywords());
            String text =
                    "You wrote: "
                            + List.copyOf(email.getBodyValues().values()).getFirst().getValue();
            mua.send(
                            Email.builder()
                                    .from(
                                            EmailAddress.builder()
                                                    .email(cache.identity().getEmail())
                                                    .build())
                                    .to(email.getFrom())
                                    .textBody(
                                            EmailBodyPart.builder()
                                                    .partId("a")
                                                    .type("text/plain")
                                                    .build())
                                    .bodyValue("a", EmailBodyValue.builder().value(text).build())
                                    .build(),
                            cache.identity())
                    .get();
            assertAnswered();
            mua.refresh().get();
            assertTrue(mua.moveToTrash(List.of(email)).get());
            assertEquals(1, ada.mailbox("Trash").path("totalEmails").asInt());
        }
    }
}
