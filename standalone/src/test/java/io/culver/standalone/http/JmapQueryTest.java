package io.culver.standalone.http;

import static io.culver.standalone.http.JmapUser.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

class JmapQueryTest extends JmapFixture {
    /**
     * A and B are a thread in INBOX. A is flagged, and seen only in one of its two copies. C is in
     * Trash.
     */
    @CanIgnoreReturnValue
    private List<String> fill() {
        List<String> ids =
                List.of(
                        ada.append(
                                "INBOX",
                                "From: Zoe <a@x>\nSubject: ferry\nMessage-ID: <1@x>\nDate: 3 Jan 2026 00:00 +0000\n\nred boat\n"),
                        ada.append(
                                "INBOX",
                                "From: b@x\nSubject: Re: anchor\nIn-Reply-To: <1@x>\nDate: 1 Jan 2026 00:00 +0000\n\nboat is red\n"),
                        ada.append(
                                "Trash",
                                "Subject: bill\nContent-Type: application/zip\nDate: 2 Jan 2026 00:00 +0000\n\n"
                                        + "x".repeat(500)));
        ada.imap(
                "SELECT INBOX",
                "COPY 1 Archive",
                "STORE 1 FLAGS (\\Flagged Work)",
                "STORE 1:2 +FLAGS \\Seen");
        return ids;
    }

    /** RFC 8620 §5.5; RFC 8621 §4.4.1, §4.4.2 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    filter: {}                                                                       | CBA
                    filter: {inMailbox: INBOX, notKeyword: '$Seen'}                                  | A
                    filter: {inMailboxOtherThan: [INBOX]}                                            | CA
                    filter: {operator: 'NOT', conditions: [{hasKeyword: 'work'}, {minSize: 500}]}    | B
                    filter: {operator: 'OR', conditions: [{from: 'zoe'}, {hasAttachment: true}]}     | CA
                    filter: {someInThreadHaveKeyword: '$flagged', after: '2020-01-01T00:00:00Z'}     | BA
                    filter: {noneInThreadHaveKeyword: '$seen'}                                       | C
                    filter: {allInThreadHaveKeyword: '$seen'}                                        | ``
                    filter: {text: 'red boat'}                                                       | BA
                    filter: {text: 'Jan'}                                                            | ``
                    filter: {body: '"red boat"'}                                                     | A
                    filter: {header: ['in-reply-to']}                                                | B
                    sort: [{property: 'subject'}]                                                    | BCA
                    sort: [{property: 'from', isAscending: false}]                                   | ABC
                    sort: [{property: 'sentAt', isAscending: false}]                                 | ACB
                    sort: [{property: 'hasKeyword', keyword: '$seen'}, {property: 'size'}]           | ACB
                    sort: [{property: 'receivedAt'}], collapseThreads: true                          | AC
                    position: -2, limit: 1, anchorOffset: 1                                          | B
                    position: -7                                                                     | CBA
                    position: 7                                                                      | ``
                    sort: [{property: 'someInThreadHaveKeyword', keyword: '$seen'}, {property: 'sentAt'}] | CBA
                    sort: [{property: 'allInThreadHaveKeyword', keyword: '$seen'}, {property: 'sentAt'}] | BCA
                    anchor: FIRST, anchorOffset: -1, position: 7                                     | BA
                    """)
    void findsEmails(String arguments, String expected) {
        List<String> ids = fill();
        JsonNode result =
                ada.call(
                        "Email/query",
                        arguments
                                .replace("INBOX", ada.mailbox("INBOX").path("id").toString())
                                .replace("FIRST", "'" + ids.getFirst() + "'"));
        assertEquals(
                expected.chars().mapToObj(it -> ids.get(it - 'A')).toList(),
                JmapUser.texts(result.path("ids")));
        assertFalse(result.has("total"));
    }

    /** RFC 8621 §2.3 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    filter: {name: 'Z'}                        | za Zb zc zd
                    filter: {name: 'z'}, sortAsTree: true      | zd Zb za zc
                    filter: {name: 'z'}, filterAsTree: true    | za Zb zc
                    filter: {hasAnyRole: false, parentId: null} | Zb zc
                    filter: {role: 'trash'}                    | Trash
                    """)
    void findsMailboxes(String arguments, String names) {
        ada.imap("CREATE zc", "CREATE Zb/za", "CREATE Sent/zd");
        assertEquals(
                List.of(names.split(" ", -1)),
                ada.call(
                                "Mailbox/get",
                                "ids: "
                                        + ada.call(
                                                        "Mailbox/query",
                                                        arguments + ", sort: [{property: 'name'}]")
                                                .path("ids"))
                        .findValuesAsString("name"));
    }

    /** RFC 8621 §2, §9.5 */
    @Test
    void aGuestSeesNothingOfOtherMailboxes() {
        List<String> ids = fill();
        JmapUser guest = JmapUser.add(api, root).in(ada);
        assertEquals("accountNotFound", guest.error("Email/get", ""));
        JsonNode alone = guest.session();
        ada.imap(
                "RENAME Archive Private/Team",
                "SETACL Private/Team " + guest.name() + " lr",
                "SETACL Trash " + guest.name() + " l");
        assertNotEquals(alone.path("state"), guest.session().path("state"));
        JsonNode team = guest.mailbox("Private/Team");
        assertTrue(team.path("parentId").isNull());
        assertEquals(json("0"), guest.mailbox("Trash").path("totalEmails"));
        JsonNode emails = guest.call("Email/get", "").path("list");
        assertEquals(List.of("ferry"), emails.findValuesAsString("subject"));
        assertEquals(json("{}"), emails.at("/0/keywords"));
        assertEquals(json("{" + team.path("id") + ": true}"), emails.at("/0/mailboxIds"));
        assertEquals(
                json("[" + emails.at("/0/id") + "]"),
                guest.call("Thread/get", "").at("/list/0/emailIds"));
        assertEquals(json("[]"), guest.call("Email/query", "filter: {text: 'anchor'}").path("ids"));
        long shown = Long.parseLong(emails.at("/0/id").asString().substring(1));
        assertEquals(200, api.send(guest.download("B" + shown)).status());
        for (String it :
                List.of(
                        "" + (shown - 1),
                        "" + (shown + 1),
                        "" + (shown + 2),
                        ids.getFirst().substring(1))) {
            assertTrue(guest.email("M" + it, "properties: null").isMissingNode());
            assertEquals(404, api.send(guest.download("B" + it)).status());
        }
        ada.imap("DELETEACL Private/Team " + guest.name());
        assertEquals("accountNotFound", guest.error("Email/get", ""));
        assertEquals(404, api.send(guest.download("B" + shown)).status());
    }

    /** RFC 8620 §5.2 */
    @Test
    void aGuestStartsAnewWhenAGroupChangesWhatTheyRead() {
        fill();
        JmapUser guest = JmapUser.add(api, root).in(ada);
        api.call(root, "group add", "group", "team@example.org", "user", ada.name()).ok();
        // In this order, no entry of the log shows a member only Trash.
        ada.imap("SETACL INBOX $team@example.org lr", "SETACL Trash " + guest.name() + " lr");
        guest.session();
        String before = guest.state();
        api.call(root, "group add", "group", "team@example.org", "user", guest.name()).ok();
        assertEquals(
                "cannotCalculateChanges",
                guest.error("Email/changes", "sinceState: '" + before + "'"));
    }

    @Test
    void aGuestWhoJoinsAGroupGetsItsMailIfTheLogHasTheirFormerView() {
        fill();
        JmapUser guest = JmapUser.add(api, root).in(ada);
        api.call(root, "group add", "group", "crew@example.org", "user", ada.name()).ok();
        ada.imap("SETACL Trash " + guest.name() + " lr", "SETACL INBOX $crew@example.org lr");
        guest.session();
        String before = guest.state();
        Set<String> known =
                new HashSet<>(JmapUser.texts(guest.call("Email/query", "").path("ids")));
        api.call(root, "group add", "group", "crew@example.org", "user", guest.name()).ok();

        JsonNode changes = guest.call("Email/changes", "sinceState: '" + before + "'");
        assertTrue(known.addAll(JmapUser.texts(changes.path("created"))));
        assertEquals(Set.copyOf(JmapUser.texts(guest.call("Email/query", "").path("ids"))), known);
    }

    /** RFC 8620 §5.5, §5.6; RFC 8621 §3 */
    @Test
    void emailsOfTheSameTimeKeepTheirOrderWhenTheyMove() {
        List<String> ids =
                IntStream.range(0, 4)
                        .mapToObj(_ ->
                                ada.create(
                                        "Email",
                                        ada.into("INBOX")
                                                + ", references: ['a@x'], receivedAt: '2020-01-01T00:00:00Z'"))
                        .toList();
        JsonNode before = ada.call("Email/query", "");
        assertEquals("", ada.update("Email", ids.get(1), ada.into("Archive")));
        assertEquals(before.path("ids"), ada.call("Email/query", "").path("ids"));
        assertEquals(ids, JmapUser.texts(ada.call("Thread/get", "").at("/list/0/emailIds")));
        assertEquals("", ada.destroy("Email", ids.getFirst()));
        String since = "sinceQueryState: " + before.path("queryState");
        assertNotEquals(before.path("queryState"), ada.call("Email/query", "").path("queryState"));
        assertFalse(ada.call("Email/queryChanges", since).has("total"));
        assertEquals(
                3,
                ada.call("Email/queryChanges", since + ", calculateTotal: true")
                        .path("total")
                        .asInt());
    }

    /** RFC 8621 §4.4.1 */
    @Test
    void aPhraseCanHaveEscapedQuotes() {
        String id = ada.append("INBOX", "Subject: the \"red\" boat\n\n");
        ada.append("INBOX", "Subject: boat \"red\" the\n\n");
        for (String it : List.of("\"the \\\"red\\\" boat\"", "'the \\\"red\\\" boat'")) {
            assertEquals(
                    List.of(id),
                    JmapUser.texts(
                            ada.call(
                                            "Email/query",
                                            "filter: {subject: " + StringNode.valueOf(it) + "}")
                                    .path("ids")),
                    it);
        }
    }

    /** RFC 8621 §9.5 */
    @Test
    void aThreadWithoutReadableEmailsDoesNotExist() {
        String thread =
                "["
                        + ada.email(fill().getLast(), "properties: ['threadId']").path("threadId")
                        + "]";
        JmapUser guest = JmapUser.add(api, root).in(ada);
        ada.imap("SETACL INBOX " + guest.name() + " lr");
        guest.session();
        assertEquals(json(thread), guest.call("Thread/get", "ids: " + thread).path("notFound"));
        assertEquals(List.of("INBOX"), guest.call("Mailbox/get", "").findValuesAsString("name"));
    }

    /** A second comparator takes the general way to the same list. */
    @Test
    void theOrderOfArrivalEqualsThatOfAnyOtherQuery() {
        var random = new SplittableRandom(1);
        List<String> places =
                List.of(ada.into("INBOX"), ada.into("Archive"), ada.into("INBOX", "Archive"));
        for (int i = 0; i < 60; i++) {
            ada.create(
                    "Email",
                    places.get(random.nextInt(3))
                            + ", subject: 'a%s b%s', references: ['%s@x'], receivedAt: '2020-01-01T00:00:0%sZ'"
                                    .formatted(
                                            random.nextInt(2),
                                            random.nextInt(2),
                                            random.nextInt(20),
                                            random.nextInt(10)));
        }
        ada.imap("SELECT INBOX", "COPY 1:9 INBOX", "STORE 5:15 FLAGS \\Deleted");
        String inbox = "inMailbox: '" + ada.id("INBOX") + "'";
        for (String filter :
                List.of(
                        "",
                        inbox,
                        "text: 'a1'",
                        inbox + ", text: 'a1 b0'",
                        "operator: 'AND', conditions: [{"
                                + inbox
                                + "}, {inMailbox: '"
                                + ada.id("Archive")
                                + "'}]")) {
            for (int i = 0; i < 4; i++) {
                String query =
                        "filter: {%s}, collapseThreads: %b, sort: [{property: 'receivedAt', isAscending: %b}"
                                .formatted(filter, i < 2, i % 2 == 0);
                JsonNode ids = ada.call("Email/query", query + "]").path("ids");
                assertFalse(ids.isEmpty());
                assertEquals(
                        ada.call("Email/query", query + ", {property: 'receivedAt'}]").path("ids"),
                        ids,
                        query);
            }
        }
    }
}
