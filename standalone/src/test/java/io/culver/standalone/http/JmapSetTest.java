package io.culver.standalone.http;

import static io.culver.standalone.http.JmapUser.json;
import static io.culver.standalone.http.JmapUser.refusal;
import static io.culver.standalone.http.JmapUser.texts;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.imap.ImapClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Changes of emails. */
class JmapSetTest extends JmapFixture {
    private static final String MAIL = "Subject: a\n\nText\n";

    private static long seq(JsonNode state) {
        return Long.parseLong(state.asString().split("-", -1)[0]);
    }

    private JsonNode place(JmapUser user, String id) {
        return user.email(id, "properties: ['mailboxIds', 'keywords']")
                .deepCopy()
                .asObject()
                .without("id");
    }

    private List<String> fill(int count) {
        try (ImapClient imap = api.imap(ada.name())) {
            for (int i = 0; i < count; i++) {
                imap.append("INBOX", "A: b\r\n\r\n".getBytes(UTF_8)).orThrow();
            }
        }
        return texts(ada.call("Email/query", "sort: [{property: 'receivedAt'}]").path("ids"));
    }

    private JsonNode updateAll(List<String> ids, IntFunction<String> patch) {
        return ada.call(
                "Email/set",
                IntStream.range(0, ids.size())
                        .mapToObj(it -> ids.get(it) + ": {" + patch.apply(it) + "}")
                        .collect(Collectors.joining(",", "update: {", "}")));
    }

    /** RFC 8621 §4.1.1, §4.6 */
    @Test
    void keywordsReachAllCopiesAndOutlastTheOneThatHadThem() {
        String id = ada.append("INBOX", MAIL);
        ada.imap("SELECT INBOX", "COPY 1 Archive", "STORE 1 FLAGS \\Flagged");
        assertEquals(
                "",
                ada.update(
                        "Email",
                        id,
                        "'keywords/$SEEN': true, 'keywords/A~1b': true, 'keywords/absent': null, 'mailboxIds/"
                                + ada.id("INBOX")
                                + "': null"));
        assertEquals(
                json(
                        "{"
                                + ada.into("Archive")
                                + ", keywords: {$seen: true, $flagged: true, 'a/b': true}}"),
                place(ada, id));
        assertEquals(
                "",
                ada.update("Email", id, "keywords: {$seen: true}, " + ada.into("Sent", "Trash")));
        assertEquals(
                "* SEARCH 1",
                ada.imapResponse("EXAMINE Trash", "SEARCH SEEN UNFLAGGED EMAILID " + id));
        assertEquals("", ada.destroy("Email", id));
        assertEquals(
                "* STATUS Sent (MESSAGES 0)",
                ada.imapResponse("STATUS Sent (MESSAGES)").replace("\"", ""));
        assertEquals("notFound", ada.destroy("Email", id));
    }

    /** Nothing of a refused patch is applied. RFC 8620 §5.3; RFC 8621 §2, §4.1.1 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    mailboxIds: {} | invalidProperties mailboxIds
                    'mailboxIds/F999': true | invalidProperties mailboxIds
                    'mailboxIds/#none': true | invalidProperties mailboxIds/#none
                    mailboxIds: {F1: false} | invalidProperties mailboxIds
                    'keywords/b': 0, 'keywords/(': true | invalidProperties keywords/b keywords/(
                    'keywords/b/c': true | invalidPatch
                    keywords: {} | invalidPatch
                    'textBody/0/name': 'b' | invalidPatch
                    subject: 'b', size: 1, id: 'M0' | invalidProperties id subject size
                    colour: 1 | invalidProperties colour
                    """)
    void refusesAPatchAsAWhole(String patch, String expected) {
        String id = ada.append("INBOX", MAIL);
        String before = ada.state();
        assertEquals(expected, ada.update("Email", id, "'keywords/a': true, " + patch));
        assertEquals(before, ada.state());
    }

    /** RFC 8620 §5.3 */
    @Test
    void takesAWholeEmailBack() {
        String id = ada.append("INBOX", MAIL);
        ObjectNode email = ada.email(id, "properties: null").deepCopy().asObject();
        email.putObject("keywords").put("a", true);
        assertEquals(
                json("{" + id + ": null}"),
                ada.call("Email/set", "update: {" + id + ": " + email + "}").path("updated"));
        assertEquals(email, ada.email(id, "properties: null"));
        assertEquals(
                "willDestroy notFound",
                refusal(
                        ada.call(
                                "Email/set",
                                "update: {" + id + ": {}, x: {}}, destroy: ['" + id + "']")));
    }

    /** RFC 8620 §3.6.2, §5.1, §5.3 */
    @Test
    void aRequiredStateHoldsUntilEmailsChange() {
        String id = ada.append("INBOX", MAIL);
        String before = ada.state();
        ada.imap("CREATE a");
        String condition = "ifInState: '" + before + "', ";
        assertEquals(
                "stateMismatch", ada.error("Mailbox/set", condition + "create: {a: {name: 'b'}}"));
        JsonNode response =
                ada.call(
                        "Email/set",
                        condition
                                + "create: {a: {"
                                + ada.into("a")
                                + "}}, update: {'#a': {'keywords/a': true}}");
        assertEquals(
                List.of(before, ada.state()),
                List.of(
                        response.path("oldState").asString(),
                        response.path("newState").asString()));
        assertNotEquals(before, ada.state());
        assertEquals(
                "stateMismatch", ada.error("Email/set", condition + "destroy: ['" + id + "']"));
        assertEquals(
                "stateMismatch",
                ada.error("Email/set", condition + "create: {a: {" + ada.into("a") + "}}"));
        assertEquals(response.path("newState").asString(), ada.state());
    }

    /** RFC 8620 §5.3; RFC 8621 §4.6 */
    @Test
    void equalChangesShareAnEntryAndOthersTakeSeveralCommits() {
        List<String> ids = fill(500);
        JsonNode read = updateAll(ids, _ -> "'keywords/$seen': true");
        assertEquals(1, seq(read.path("newState")) - seq(read.path("oldState")));
        JsonNode each = updateAll(ids, it -> "'keywords/k" + it % 129 + "': true");
        assertEquals("tooManyKeywords tooManyKeywords tooManyKeywords", refusal(each));
        assertEquals(read.path("newState"), each.path("oldState"));
        assertEquals(
                497,
                ada.call("Email/changes", "sinceState: " + read.path("newState"))
                        .path("updated")
                        .size());
        assertEquals(
                "requestTooLarge",
                ada.error("Email/set", "destroy: " + Collections.nCopies(501, "'a'")));
    }

    /** RFC 8621 §4.6 */
    @Test
    void anEmailIsInAtMostTwentyMailboxes() {
        String id = ada.append("INBOX", MAIL);
        String[] names = IntStream.range(0, 40).mapToObj(it -> "m" + it).toArray(String[]::new);
        ada.imap(Stream.of(names).map(it -> "CREATE " + it).toArray(String[]::new));
        assertEquals(
                "tooManyMailboxes", ada.update("Email", id, ada.into(Arrays.copyOf(names, 21))));
        assertEquals(
                "",
                ada.update(
                        "Email", id, "keywords: {a: true}, " + ada.into(Arrays.copyOf(names, 20))));
        String other = "keywords: {b: true}, " + ada.into(Arrays.copyOfRange(names, 20, 40));
        assertEquals("", ada.update("Email", id, other));
        assertEquals(json("{" + other + "}"), place(ada, id));
    }

    /** RFC 8620 §5.3; RFC 9425 §4 */
    @Test
    void aFullAccountFilesItsMailAndShowsItsQuota() {
        String id = ada.append("INBOX", MAIL);
        JsonNode none = ada.call("Quota/get", "").path("state");
        api.call(root, "account quota", "account", ada.name(), "messages", "1").ok();
        assertEquals(
                "overQuota",
                ada.update("Email", id, "'keywords/a': true, " + ada.into("INBOX", "Archive")));
        assertEquals("overQuota", ada.tryCreate("Email", ada.into("Drafts")));
        assertEquals("", ada.update("Email", id, ada.into("Archive")));
        assertEquals(json("{}"), place(ada, id).path("keywords"));
        assertEquals(
                json(
                        "[{id: 'message', used: 1, hardLimit: 1, resourceType: 'count', types: ['Email']}]"),
                ada.call("Quota/get", "properties: ['used', 'hardLimit', 'resourceType', 'types']")
                        .path("list"));
        assertEquals(
                json("['message']"),
                ada.call("Quota/changes", "sinceState: " + none).path("created"));
        assertEquals(
                json("[]"),
                ada.call("Quota/query", "filter: {resourceType: 'octets'}").path("ids"));
        assertEquals(
                json("[{id: 'message', index: 0}]"),
                ada.call(
                                "Quota/queryChanges",
                                "sort: [{property: 'used'}], sinceQueryState: " + none)
                        .path("added"));
        try (Stream<String> events =
                api.send(
                                ada.request("/jmap/events?types=Quota&closeafter=state"),
                                HttpResponse.BodyHandlers.ofLines())
                        .body()) {
            assertEquals("", ada.destroy("Email", id));
            String state = ada.call("Quota/get", "").path("state").asString();
            assertTrue(events.anyMatch(it -> it.contains(state)));
        }
    }

    /** RFC 8621 §2, §9.5 */
    @Test
    void aGuestChangesOnlyWhatTheirRightsAllow() {
        String own = ada.append("INBOX", MAIL);
        JmapUser guest = JmapUser.add(api, root).in(ada);
        ada.imap("SELECT INBOX", "COPY 1 Archive", "SETACL INBOX " + guest.name() + " lrs");
        guest.session();
        String id = guest.call("Email/query", "").at("/ids/0").asString();
        String inbox = guest.id("INBOX");
        String hidden = "F" + (Long.parseLong(inbox.substring(1)) + 1);
        assertEquals("forbidden", guest.update("Email", id, "keywords: {$seen: true, a: true}"));
        assertEquals("", guest.update("Email", id, "keywords: {$seen: true}"));
        assertEquals(
                "invalidProperties mailboxIds",
                guest.update("Email", id, "'mailboxIds/" + hidden + "': true"));
        assertEquals(
                List.of("forbidden", "forbidden", "forbidden", "notFound", "notFound"),
                List.of(
                        guest.destroy("Email", id),
                        guest.tryCreate("Email", guest.into("INBOX")),
                        guest.tryCreate("Mailbox", "name: 'a'"),
                        guest.destroy("Email", own),
                        guest.destroy("Mailbox", hidden)));
        assertFalse(guest.mailbox("INBOX").at("/myRights/mayRemoveItems").booleanValue());
        ada.imap("SETACL INBOX " + guest.name() + " lrtek");
        assertTrue(guest.mailbox("INBOX").at("/myRights/mayRemoveItems").booleanValue());
        assertEquals(
                "",
                guest.destroy("Email", id)
                        + guest.tryCreate("Mailbox", "name: 'a', parentId: '" + inbox + "'"));
        assertEquals(json("{" + ada.into("Archive") + ", keywords: {}}"), place(ada, own));
    }

    /** RFC 8620 §2, §3.6.2 */
    @Test
    void aPasswordForReadingChangesNothing() {
        JmapUser reader = ada.withAppPassword(root, "readOnly");
        assertTrue(reader.session().findValue("isReadOnly").booleanValue());
        Stream.of("Email", "Mailbox", "Identity", "EmailSubmission", "VacationResponse")
                .forEach(it -> assertEquals("accountReadOnly", reader.error(it + "/set", "")));
        assertEquals(403, reader.upload(HttpRequest.BodyPublishers.noBody()).status());
    }

    /** RFC 8620 §2; RFC 8621 §2 */
    @Test
    void aGuestIsShownWhatTheyCanChange() {
        JmapUser guest = JmapUser.add(api, root).in(ada);
        String isReadOnly = "/accounts/" + ada.account() + "/isReadOnly";
        ada.imap("CREATE a", "CREATE a/b", "SETACL a " + guest.name() + " lr");
        assertTrue(guest.session().requiredAt(isReadOnly).booleanValue());
        ada.imap("SETACL a/b " + guest.name() + " lrx");
        assertFalse(guest.session().requiredAt(isReadOnly).booleanValue());
        assertRenames(false, guest, "b");
        ada.imap("SETACL a " + guest.name() + " lrxk");
        assertRenames(false, guest, "a");
        assertRenames(true, guest, "b");
        assertRenames(true, ada, "a");
    }

    private static void assertRenames(boolean may, JmapUser user, String mailbox) {
        assertEquals(may, user.mailbox(mailbox).requiredAt("/myRights/mayRename").booleanValue());
        assertEquals(may ? "" : "forbidden", user.update("Mailbox", user.id(mailbox), "name: 'c'"));
    }
}
