package io.culver.standalone.http;

import static io.culver.standalone.http.JmapUser.json;
import static io.culver.standalone.http.JmapUser.refusal;
import static io.culver.standalone.http.JmapUser.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class JmapMailboxSetTest extends JmapFixture {
    /** RFC 8620 §3.3, §3.4, §3.10, §5.3 */
    @Test
    void laterObjectsAndCallsNameEarlierOnesInAnyOrder() {
        JsonNode response =
                ada.post(
                                json(("{"
                                                        + JmapUser.USING
                                                        + ", createdIds: {i: '"
                                                        + ada.id("INBOX")
                                                        + "'}, methodCalls: ["
                                                        + "['Mailbox/set', {@, create: {b: {name: 'b', parentId: '#a'}, a: {name: 'a', parentId: '#i'}}, update: {'#b': {sortOrder: 7}}}, '1'],"
                                                        + "['Mailbox/set', {@, create: {a: {name: 'c'}}}, '2'], ['Email/set', {@, create: {e: {mailboxIds: {'#a': true}}}}, '3']]}")
                                                .replace("@", "accountId: '" + ada.account() + "'"))
                                        .toString())
                        .ok();
        assertEquals(
                json(
                        "{i: '%s', a: '%s', b: '%s', e: 'M1'}"
                                .formatted(ada.id("INBOX"), ada.id("c"), ada.id("b"))),
                response.path("createdIds"));
        assertEquals(
                ada.mailbox("b").deepCopy().asObject().without("name"),
                response.at("/methodResponses/0/1/created/b"));
        assertEquals(
                List.of(7, 1),
                List.of(
                        ada.mailbox("b").path("sortOrder").asInt(),
                        ada.mailbox("c").path("totalEmails").asInt()));
        assertTrue(ada.imapResponse("LSUB \"\" *").contains("INBOX/a/b"));
    }

    /** RFC 8621 §2, §2.5 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    name: '' | name
                    name: null | name
                    name: 'x/y' | name
                    name: 'x\\u0007' | name
                    name: 'x\\u0085' | name
                    name: 'x', sortOrder: -1 | sortOrder
                    name: 'Sent' | name
                    name: 'inbox' | name
                    name: 'Other Users' | name
                    name: 'x', role: 'sent' | role
                    name: 'x', role: 'inbox' | role
                    name: 'x', role: 'Important' | role
                    name: 'x', parentId: 'F999' | parentId
                    name: 'x', sortOrder: 2147483648 | sortOrder
                    name: 'x', totalEmails: 1, colour: 1 | totalEmails colour
                    """)
    void refusesWrongProperties(String properties, String names) {
        String id = ada.create("Mailbox", "name: 'a'");
        String before = ada.state();
        assertEquals("invalidProperties " + names, ada.tryCreate("Mailbox", properties));
        assertEquals("invalidProperties " + names, ada.update("Mailbox", id, properties));
        assertEquals(before, ada.state());
    }

    /** RFC 8621 §2, §2.5 */
    @Test
    void keepsTheTreeAndItsMail() {
        ada.imap("CREATE a/b");
        ada.append("a/b", "A: b\n\n");
        String a = ada.id("a");
        String b = ada.id("b");
        assertEquals(
                "invalidProperties parentId", ada.update("Mailbox", a, "parentId: '" + b + "'"));
        assertEquals(
                List.of("mailboxHasChild", "mailboxHasEmail", "forbidden", "forbidden"),
                List.of(
                        ada.destroy("Mailbox", a),
                        ada.destroy("Mailbox", b),
                        ada.destroy("Mailbox", ada.id("INBOX")),
                        ada.update("Mailbox", ada.id("INBOX"), "name: 'x'")));
        assertEquals(
                "",
                refusal(ada.call("Mailbox/set", "update: {" + b + ": " + ada.mailbox("b") + "}")));
        assertEquals(
                "",
                refusal(
                        ada.call(
                                "Mailbox/set",
                                "create: {n: {name: 'a'}}, destroy: ['"
                                        + a
                                        + "', '"
                                        + b
                                        + "'], onDestroyRemoveEmails: true")));
        assertEquals(json("[]"), ada.call("Email/query", "").path("ids"));
    }

    /** RFC 8620 §5.3 */
    @Test
    void twoMailboxesSwapNamesAndRoles() {
        String sent = ada.id("Sent");
        String junk = ada.id("Junk");
        assertEquals(
                "",
                refusal(
                        ada.call(
                                "Mailbox/set",
                                "update: {%s: {name: 'Junk', role: 'junk'}, %s: {name: 'Sent', role: 'sent'}}"
                                        .formatted(sent, junk))));
        assertEquals(
                List.of(sent, "junk"),
                List.of(ada.id("Junk"), ada.mailbox("Junk").path("role").asString()));
    }

    @Test
    void subscriptionsFollowARenameBeyondOneCommit() {
        String id = ada.create("Mailbox", "name: 'old'");
        ada.call(
                "Mailbox/set",
                IntStream.range(0, 100)
                        .mapToObj(it -> "c" + it + ": {name: '" + it + "', parentId: '" + id + "'}")
                        .collect(Collectors.joining(",", "create: {", "}")));
        assertEquals("", ada.update("Mailbox", id, "name: 'new'"));
        assertEquals(101, ada.imapResponse("LSUB \"\" new*").lines().count());
        assertEquals("", ada.imapResponse("LSUB \"\" old*"));
    }

    /** RFC 8621 §2.2, §2.3 */
    @Test
    void sortsByTheOrderThatWasSet() {
        String before = ada.state();
        assertEquals("", ada.update("Mailbox", ada.id("INBOX"), "sortOrder: 1"));
        assertEquals(
                ada.id("INBOX"),
                texts(ada.call("Mailbox/query", "sort: [{property: 'sortOrder'}]").path("ids"))
                        .getLast());
        assertTrue(
                ada.call("Mailbox/changes", "sinceState: '" + before + "'")
                        .path("updatedProperties")
                        .isNull());
    }

    /** RFC 8620 §5.5; RFC 8621 §2 */
    @Test
    void namesAreNormalizedBoundedAndSortedAsUnicode() {
        assertEquals(
                "xä",
                ada.call("Mailbox/set", "create: {a: {name: 'xa\\u0308'}}")
                        .at("/created/a/name")
                        .asString());
        assertEquals("invalidProperties name", ada.tryCreate("Mailbox", "name: 'xä'"));
        assertEquals(
                "invalidProperties name",
                ada.tryCreate("Mailbox", "name: '" + "ä".repeat(128) + "'"));
        assertEquals("", ada.tryCreate("Mailbox", "name: 'a" + "ä".repeat(127) + "'"));
        List<String> ids =
                List.of(
                        ada.id("xä"),
                        ada.create("Mailbox", "name: 'xÄa'"),
                        ada.create("Mailbox", "name: 'xb'"));
        assertEquals(
                ids,
                texts(
                        ada.call(
                                        "Mailbox/query",
                                        "filter: {name: 'x', hasAnyRole: false}, sort: [{property: 'name'}]")
                                .path("ids")));
    }
}
