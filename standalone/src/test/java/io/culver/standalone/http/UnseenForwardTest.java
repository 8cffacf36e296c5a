package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/**
 * A message that is forwarded without a copy passes through INBOX, where nobody notices it. To show
 * that no news came of it, a test flags another message, and expects that as the first news.
 */
@Isolated("changes the certificates that the process trusts")
class UnseenForwardTest extends JmapFixture {
    private static final String WORD = "wombat";
    private static final String ID = "<1@example.com>";

    private final PushService service = new PushService();
    private final SmtpSink relay = new SmtpSink(0, "8BITMIME");
    private JmapUser guest;

    UnseenForwardTest() throws IOException, GeneralSecurityException {}

    @Override
    Map<String, Object> settings(Path data) {
        return Map.of(
                "culver.http.private-targets",
                "127.0.0.1,::1",
                "culver.lmtp.enabled",
                true,
                "culver.lmtp.port",
                0,
                "culver.lmtp.relay",
                "127.0.0.1:" + relay.address().getPort());
    }

    @AfterAll
    void stopServices() throws IOException {
        service.close();
        relay.close();
    }

    @BeforeEach
    void share() {
        guest = JmapUser.add(api, root).in(ada);
        String script = "redirect \"far@example.net\";";
        api.call(root, "sieve put", "account", ada.name(), "name", "a", "script", script).ok();
        api.call(root, "sieve activate", "account", ada.name(), "name", "a").ok();
        ada.append("INBOX", "Subject: other\n\n");
        ada.imap("SETACL INBOX " + guest.name() + " lrswipkxte");
        guest.session();
    }

    /** With a queue id, so that the filter also remembers the forward. */
    private void forward() throws IOException {
        int before = relay.accepted().size();
        String message =
                "Received: by mx id 4dZ9;\r\nMessage-ID: %s\r\nSubject: %s\r\n\r\n"
                        .formatted(ID, WORD);
        try (var mta = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
            mta.greet();
            byte[] octets = message.getBytes(StandardCharsets.US_ASCII);
            assertTrue(mta.deliver(ada.name(), octets).startsWith("250"));
        }
        assertEquals(before + 1, relay.accepted().size());
    }

    private void flagTheOther() {
        ada.imap("SELECT INBOX", "STORE 1 +FLAGS (\\Flagged)");
    }

    private String sharedInbox() {
        return ImapClient.quoted("Other Users/" + ada.name() + "/INBOX");
    }

    @Test
    void idlingAndNotifiedClientsHearNothing() throws IOException {
        try (ImapClient own = api.imap(ada.name());
                ImapClient shared = api.imap(guest.name());
                ImapClient notified = api.imap(ada.name())) {
            own.command("ENABLE QRESYNC").orThrow();
            own.command("SELECT INBOX").orThrow();
            shared.command("SELECT " + sharedInbox()).orThrow();
            notified.command("NOTIFY SET (personal (MessageNew MessageExpunge MailboxName))")
                    .orThrow();
            for (ImapClient it : List.of(own, shared)) {
                it.sendLine("i IDLE");
                assertTrue(it.read().text().startsWith("+"));
            }

            forward();
            assertEquals(List.of(), notified.command("NOOP").orThrow().untagged());
            flagTheOther();

            for (ImapClient it : List.of(own, shared)) {
                String first = it.read().text();
                assertTrue(first.startsWith("* 1 FETCH") && first.contains("\\Flagged"), first);
            }
        }
    }

    @Test
    void aGuestCannotReadIt() throws IOException {
        String before = guest.state();
        forward();

        JsonNode story =
                api.call(root, "message story", "account", ada.name(), "messageId", ID).ok();
        String email = story.findValue("emailId").asString();
        assertEquals(
                List.of(email),
                JmapUser.texts(guest.call("Email/get", "ids: ['" + email + "']").path("notFound")));
        JsonNode changes = guest.call("Email/changes", "sinceState: '" + before + "'");
        assertFalse(changes.toString().contains(email), changes::toString);
        try (ImapClient client = api.imap(guest.name())) {
            client.command("SELECT " + sharedInbox()).orThrow();
            List<ResponseLine> all = client.command("UID FETCH 1:9 ENVELOPE").orThrow().untagged();
            assertEquals(1, all.size());
            assertFalse(all.getFirst().text().contains(WORD));
        }
        assertTrue(timeline(ada).contains(WORD));
        assertFalse(timeline(guest).contains(WORD));
    }

    private String timeline(JmapUser user) {
        String token = api.logIn(user.name(), user.password());
        return api.call(token, "timeline show", "account", user.name()).ok().toString();
    }

    @Test
    void noEventStreamReportsIt() throws IOException {
        try (Stream<String> own = events(ada);
                Stream<String> shared = events(guest)) {
            forward();
            flagTheOther();

            assertEquals(ada.state(), firstState(own));
            assertEquals(guest.state(), firstState(shared));
        }
    }

    private Stream<String> events(JmapUser user) {
        return api.send(user.request("/jmap/events"), HttpResponse.BodyHandlers.ofLines()).body();
    }

    private static String firstState(Stream<String> events) {
        String data = events.filter(it -> it.startsWith("data:")).findFirst().orElseThrow();
        return JmapUser.json(data.substring("data:".length())).findValue("Email").asString();
    }

    @Test
    void nothingIsPushed() throws Exception {
        subscribe(ada);
        subscribe(guest);
        guest.session();
        eventually(() ->
                ada.imapResponse("GETMETADATA (DEPTH infinity) \"\" /private/vendor/culver")
                        .contains("guest-push-until"));

        forward();
        flagTheOther();

        for (int i = 0; i < 2; i++) {
            JsonNode changed = service.decrypt(service.pushes.take()).path("changed");
            assertTrue(changed.path(ada.account()).has("Email"), changed::toString);
            assertFalse(changed.toString().contains("EmailDelivery"), changed::toString);
        }
    }

    private void subscribe(JmapUser user) throws Exception {
        String type = "PushSubscription";
        String target =
                "deviceClientId: 'd', url: '%s/', types: ['Email', 'EmailDelivery'], %s"
                        .formatted(service.origin(), service.keys());
        String id = user.create(type, target);
        JsonNode code = service.decrypt(service.pushes.take()).path("verificationCode");
        assertEquals("", user.update(type, id, "verificationCode: " + code));
    }
}
