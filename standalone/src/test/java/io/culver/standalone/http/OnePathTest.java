package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** One path through the whole program on the embedded store, for {@code ./mvnw verify}. */
class OnePathTest {
    private static final String ADA = "ada@example.org";

    /** The mailbox service may not scan messages itself, so the search index must answer. */
    private static final Map<String, Object> SETTINGS =
            Map.of(
                    "culver.store",
                    "embedded",
                    "culver.lmtp.enabled",
                    true,
                    "culver.lmtp.port",
                    0,
                    "culver.mailbox.scanned-messages",
                    0);

    @Test
    void mailArrivesByLmtpIsFoundByImapAndIsCountedByHttp(@TempDir Path data) throws IOException {
        try (var api = JmapUser.serve(data, SETTINGS)) {
            String token = api.administrator("panel", false, false, "example.org");
            api.call(token, "account add", "account", ADA, "hash", ServedApi.HASH).ok();

            try (var mta = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
                mta.greet();
                deliver(mta, "The ferry is late.");
                deliver(mta, "Meet me at the harbour.");
            }

            try (ImapClient imap = api.imap(ADA)) {
                imap.command("SELECT INBOX").orThrow();
                assertEquals(
                        "* SEARCH 2",
                        imap.command("SEARCH BODY harbour").orThrow().untagged().getFirst().text());
                String text =
                        imap.command("FETCH 2 BODY.PEEK[TEXT]").orThrow().untagged().toString();
                assertTrue(text.contains("Meet me at the harbour."), text);
            }
            var account = api.call(token, "account show", "account", ADA).ok();
            assertEquals(2, account.at("/messages/used").asInt(), account::toString);

            readAndMarkByJmap(api);
        }
    }

    private static void readAndMarkByJmap(ServedApi api) {
        JsonNode session = new JmapUser(api, ADA, "").session();
        var ada =
                new JmapUser(
                        api, ADA, session.path("primaryAccounts").iterator().next().asString());

        JsonNode found = ada.call("Email/query", "filter: {body: 'harbour'}").path("ids");
        assertEquals(1, found.size(), found::toString);
        String id = found.path(0).asString();
        JsonNode email = ada.email(id, "fetchTextBodyValues: true");
        assertEquals("news", email.path("subject").asString());
        assertEquals(
                "Meet me at the harbour.\n", email.path("bodyValues").findPath("value").asString());

        assertEquals("", ada.update("Email", id, "'keywords/$flagged': true"));
        try (ImapClient imap = api.imap(ADA)) {
            imap.command("EXAMINE INBOX").orThrow();
            assertEquals(
                    "* SEARCH 2",
                    imap.command("SEARCH FLAGGED").orThrow().untagged().getFirst().text());
        }
    }

    private static void deliver(LmtpClient mta, String text) throws IOException {
        mta.play(
                """
                C: MAIL FROM:<eve@example.com>
                S: 250
                C: RCPT TO:<%s>
                S: 250
                C: DATA
                S: 354
                C: Subject: news
                C:
                C: %s
                C: .
                S: 250
                """
                        .formatted(ADA, text));
    }
}
