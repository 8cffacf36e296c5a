package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.imap.ImapClient;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Each user of a shared mailbox has their own subscription. RFC 8621 §2 */
class JmapSubscriptionTest extends JmapFixture {
    private JmapUser guest(String rights) {
        JmapUser guest = JmapUser.add(api, root).in(ada);
        ada.imap("SETACL INBOX " + guest.name() + " " + rights);
        guest.session();
        return guest;
    }

    private String shown(String mailbox) {
        return "\"Other Users/" + ada.name() + "/" + mailbox + "\"";
    }

    private static JsonNode state(JmapUser user) {
        return user.call("Mailbox/get", "ids: []").path("state");
    }

    @Test
    void aGuestsSubscriptionIsTheirOwnAndThatOfImap() {
        JmapUser bob = guest("lr");
        JmapUser eve = guest("lr");
        assertEquals("", ada.update("Mailbox", ada.id("INBOX"), "isSubscribed: false"));
        JsonNode before = state(bob);
        String change =
                "ifInState: "
                        + before
                        + ", update: {"
                        + bob.id("INBOX")
                        + ": {isSubscribed: true}}";
        JsonNode response = bob.call("Mailbox/set", change);

        assertEquals(
                List.of(before, state(bob)),
                List.of(response.path("oldState"), response.path("newState")));
        assertEquals("stateMismatch", bob.error("Mailbox/set", change));
        assertEquals(
                List.of(false, true, false),
                Stream.of(ada, bob, eve)
                        .map(it -> it.mailbox("INBOX").path("isSubscribed").asBoolean())
                        .toList());
        assertTrue(bob.imapResponse("LSUB \"\" Other*").endsWith(shown("INBOX")));
        assertEquals(
                "forbidden",
                bob.update("Mailbox", bob.id("INBOX"), "isSubscribed: false, name: 'a'"));
        assertEquals(
                response.path("newState"),
                bob.call("Mailbox/set", "ifInState: " + response.path("newState"))
                        .path("oldState"));
        bob.imap("UNSUBSCRIBE " + shown("INBOX"));
        assertEquals(
                "stateMismatch",
                bob.error("Mailbox/set", "ifInState: " + response.path("newState")));
    }

    @Test
    void itFollowsWhatTheGuestCreatesRenamesAndDestroys() {
        JmapUser bob = guest("lrkx");
        String id = bob.create("Mailbox", "name: 'a', parentId: '" + bob.id("INBOX") + "'");
        assertEquals("", bob.update("Mailbox", id, "name: 'b'"));
        assertEquals("* LSUB () \"/\" " + shown("INBOX/b"), bob.imapResponse("LSUB \"\" Other*"));
        ada.imap("DELETEACL INBOX " + bob.name());
        assertEquals("", bob.destroy("Mailbox", id));
        assertEquals("", bob.imapResponse("LSUB \"\" Other*"));
    }

    /** RFC 8620 §5.2, §7.3 */
    @Test
    void aChangeByImapIsPushedAndListedInPages() {
        JmapUser bob = guest("lr");
        ada.imap("CREATE INBOX/a/b/c");
        JmapCache before = JmapCache.read(bob);
        try (Stream<String> events =
                api.send(
                                bob.request("/jmap/events?types=Mailbox&closeafter=state"),
                                HttpResponse.BodyHandlers.ofLines())
                        .body()) {
            bob.imap("SUBSCRIBE " + shown("INBOX/a/b/c"));
            String state = state(bob).toString();
            assertTrue(events.anyMatch(it -> it.contains(state)));
        }
        assertNotEquals(before.objects(), JmapCache.read(bob).objects());
        assertEquals(JmapCache.read(bob), before.caughtUp(bob, 1));
    }

    /** RFC 8620 §3.6.2 */
    @Test
    void namesWhatTheLimitOfSubscriptionsHasLeftUndone() {
        JmapUser bob = guest("lrk");
        try (ImapClient imap = api.imap(bob.name())) {
            assertTrue(
                    IntStream.rangeClosed(0, 10_000)
                            .anyMatch(it -> !imap.command("SUBSCRIBE s" + it).isOk()));
        }
        assertEquals("overQuota", bob.update("Mailbox", bob.id("INBOX"), "isSubscribed: true"));
        assertEquals(
                "serverPartialFail",
                bob.error(
                        "Mailbox/set",
                        "create: {a: {name: 'a', parentId: '" + bob.id("INBOX") + "'}}"));
    }
}
