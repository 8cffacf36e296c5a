package io.culver.standalone.http;

import static io.culver.standalone.http.Browser.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.feature.past.timeline.TimelineLimits;
import io.culver.standalone.http.ServedApi.Answer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The accidents of users, and how they undo them. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TimelinePagesTest {

    private ServedApi api;
    private String root;
    private String ada;
    private Browser browser;
    private int accounts;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        api =
                new ServedApi(
                        data,
                        Map.of(
                                "culver.store",
                                "memory",
                                "culver.lmtp.enabled",
                                true,
                                "culver.lmtp.port",
                                0));
        root = api.administrator("root", false, false);
    }

    @AfterAll
    void stop() {
        api.close();
    }

    @BeforeEach
    void logIn() {
        ada = newAccount();
        browser = Browser.of(api, ada);
    }

    private String newAccount() {
        String name = "user" + ++accounts + "@a.example";
        api.call(root, "account add", "account", name, "hash", ServedApi.HASH).ok();
        return name;
    }

    private void fill(String account, String mailbox, int count) {
        try (ImapClient it = api.imap(account)) {
            it.command("CREATE " + mailbox);
            for (int i = 1; i <= count; i++) {
                it.append(
                                mailbox,
                                ("Subject: " + mailbox + " no. " + i + "\r\n\r\n")
                                        .getBytes(StandardCharsets.UTF_8))
                        .orThrow();
            }
        }
    }

    /** Runs commands as Thunderbird on the computer with this number, and returns all responses. */
    private String on(int computer, String account, String... commands) throws IOException {
        InetSocketAddress server = api.server.frontend().orElseThrow().address().orElseThrow();
        try (var socket =
                new Socket(
                        server.getAddress(),
                        server.getPort(),
                        InetAddress.ofLiteral("127.0.0." + computer),
                        0)) {
            socket.getOutputStream()
                    .write(
                            "a ID (\"name\" \"Thunderbird\")\r\na LOGIN %s \"%s\"\r\na %s\r\na LOGOUT\r\n"
                                    .formatted(
                                            account,
                                            ServedApi.PASSWORD,
                                            String.join("\r\na ", commands))
                                    .getBytes(StandardCharsets.UTF_8));
            String responses =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertFalse(responses.matches("(?s).*\na (NO|BAD).*"), responses);
            return responses;
        }
    }

    private void empty(int computer, String account, String mailbox) throws IOException {
        on(computer, account, "SELECT \"" + mailbox + '"', "STORE 1:* +FLAGS (\\Deleted)", "CLOSE");
    }

    private int count(String account, String mailbox) throws IOException {
        return Integer.parseInt(
                on(1, account, "STATUS " + mailbox + " (MESSAGES)")
                        .replaceFirst("(?s).*\\(MESSAGES (\\d+).*", "$1"));
    }

    private Answer undo(String row) {
        return browser.post(Browser.form(browser.get("/timeline"), row));
    }

    @Test
    void undoesOneOfTwoComputers() throws IOException {
        fill(ada, "INBOX", 12);
        on(2, ada, "SELECT INBOX", "UID MOVE 1:8 Trash");
        on(3, ada, "SELECT INBOX", "UID MOVE 9:12 Archive");
        assertSays(
                browser.get("/timeline"),
                "Thunderbird (127.0.0.2)",
                "Thunderbird (127.0.0.3)",
                "now: 8 in Trash");
        assertSays(undo("8 messages moved from Inbox to Trash"), "8 messages are back");
        assertEquals(List.of(8, 4), List.of(count(ada, "INBOX"), count(ada, "Archive")));
    }

    @Test
    void listsAFolderThatWasEmptiedAfterACopy() throws IOException {
        fill(ada, "Invoices", 5);
        on(1, ada, "CREATE Tax", "SELECT Invoices", "COPY 1:5 Tax");
        empty(2, ada, "Invoices");
        assertSays(browser.get("/timeline"), "5 messages deleted from Invoices", "now: 5 in Tax");
        assertSays(
                browser.post(
                        Browser.form(browser.get("/timeline", "q", "NO. 3"), "1 message deleted")),
                "1 message is back");
        assertSays(undo("5 messages deleted"), "4 messages are back");
        assertEquals(List.of(5, 5), List.of(count(ada, "Invoices"), count(ada, "Tax")));
    }

    @Test
    void theTopmostButtonNeverDeletes() throws IOException {
        for (String it : List.of("Tax", "Invoices")) {
            fill(ada, it, 5);
            empty(1, ada, it);
        }
        assertSays(browser.get("/timeline"), "5 messages deleted from Tax Tax no. ");

        assertSays(undo("Undo"), "5 messages are back");
        assertSays(undo("Undo"), "5 messages are back");

        assertFalse(browser.get("/timeline").body().contains("action=\"/timeline/undo"));
        assertEquals(List.of(5, 5), List.of(count(ada, "Tax"), count(ada, "Invoices")));
    }

    @Test
    void aRowKeepsItsResultWhenTheMailIsFiled() throws IOException {
        fill(ada, "INBOX", 6);
        empty(1, ada, "INBOX");
        assertSays(undo("6 messages deleted"), "6 messages are back");
        on(1, ada, "SELECT INBOX", "MOVE 1:* Archive");

        Answer page = browser.get("/timeline");
        assertSays(
                page,
                "now: 6 in Archive 6 messages brought back",
                "Delete them again …: 6 messages deleted from Inbox");
        assertFalse(Browser.text(page.body()).contains("Undo: 6 messages deleted"));
    }

    @Test
    void asksBeforeItDeletesMailAgain() throws IOException {
        fill(ada, "INBOX", 3);
        empty(1, ada, "INBOX");
        String ofResult = link(undo("3 messages deleted"), "Reverse this");
        String ofRow = link(browser.get("/timeline"), "Delete them again");

        for (String it : List.of(ofResult, ofRow)) {
            assertSays(browser.get(it), "Are you sure?", "3 messages will be deleted");
            assertSays(browser.post(it), "Are you sure?");
        }
        assertEquals(3, count(ada, "INBOX"));

        assertSays(
                browser.post(Browser.form(browser.get(ofRow), "Yes"), "confirmed", "yes"),
                "3 messages were deleted");
        assertEquals(0, count(ada, "INBOX"));
        assertSays(undo("3 messages deleted"), "3 messages are back");
    }

    @Test
    void asksBeforeMailReturnsToTrash() throws IOException {
        fill(ada, "Trash", 2);
        on(1, ada, "SELECT Trash", "MOVE 1:* INBOX");

        Answer page = browser.get("/timeline");
        assertFalse(page.body().contains("action=\"/timeline/undo"));
        assertSays(browser.get(link(page, "Reverse this")), "Are you sure?", "Trash moved back: 2");

        Answer row = browser.get(link(page, "Show messages"));
        Object[] fields =
                Pattern.compile("name=\"(removes|message)\" value=\"([^\"]*)")
                        .matcher(row.body())
                        .results()
                        .flatMap(it -> Stream.of(it.group(1), it.group(2)))
                        .toArray();
        assertSays(browser.post(Browser.form(row, "ticked"), fields), "Are you sure?");
        assertEquals(2, count(ada, "INBOX"));
    }

    private static String link(Answer page, String text) {
        Matcher link = Pattern.compile("href=\"([^\"]*)\">" + text).matcher(page.body());
        assertTrue(link.find(), () -> text + " in " + Browser.text(page.body()));
        return link.group(1).replace("&amp;", "&");
    }

    @Test
    void asksBeforeARuleDiscardsMail() {
        String rule = "/filters/add?field=subject&match=is&value=offer&discard=on";

        assertSays(browser.post(rule), "matches offer will be discarded");
        assertSays(browser.get("/filters"), "There are no rules");
        assertSays(browser.post(rule, "confirmed", "yes"), "Subject is offer");
        assertSays(
                browser.get("/safety"),
                "discard or reject mail: the rules under Filters",
                "rejects mail: the rules under Filters");
    }

    @Test
    void aFullQuotaNamesBothAmountsAndLeadsToTheMessages() throws IOException {
        fill(ada, "Invoices", 7);
        empty(1, ada, "Invoices");
        fill(ada, "INBOX", 4);
        api.call(root, "account quota", "account", ada, "messages", 9).ok();

        Answer page = undo("7 messages deleted");
        assertSays(page, "Messages to bring back: 7; room for: 5", "Nothing was changed");
        assertFalse(page.body().contains("Task "));
        assertSays(
                browser.get(link(page, "Choose which")),
                "room for: 5",
                "Invoices no. 7",
                "Undo for the ticked");
    }

    @Test
    void oneAccidentIsOneSentence() throws IOException {
        for (String it : List.of("INBOX", "Tax", "Tax/2025", "Tax/2026")) {
            fill(ada, it, 2);
        }
        on(
                1,
                ada,
                "SELECT INBOX",
                "MOVE 1:* Trash",
                "DELETE Tax/2025",
                "DELETE Tax/2026",
                "DELETE Tax");
        empty(1, ada, "Trash");

        assertSays(
                undo("2 messages moved from Inbox to Trash, then deleted there"),
                "2 messages are back. Inbox");
        assertSays(
                undo("Folder Tax and 2 subfolders deleted with 6 messages"), "6 messages are back");
    }

    @Test
    void saysThatATeamStillHasWhatWasMovedThere() throws IOException {
        String team = newAccount();
        share(team, "INBOX", "lrswite");
        fill(ada, "Payslips", 3);
        on(1, ada, "SELECT Payslips", "MOVE 1:3 \"Other Users/" + team + "/INBOX\"");
        String copies = team + " still has 3 of them in Inbox";

        assertSays(
                undo("3 messages moved from Payslips to Inbox of " + team),
                "3 messages are back",
                copies);
        assertSays(browser.get("/timeline"), copies);
    }

    @Test
    void tellsAGuestWhoseCopiesAndWhoseQuotaItMeans() throws IOException {
        String team = newAccount();
        fill(team, "INBOX", 2);
        share(team, "INBOX", "lrswite");
        on(1, ada, "SELECT \"Other Users/" + team + "/INBOX\"", "MOVE 1:2 Archive");
        api.call(root, "account quota", "account", team, "messages", 1).ok();

        assertSays(browser.get("/timeline"), "You still have 2 of them in Archive");
        assertSays(undo("2 messages moved"), "room for: 1", "This is about the account " + team);
    }

    @Test
    void describesChangesOfEmptyFolders() throws IOException {
        on(1, ada, "CREATE A", "CREATE B", "DELETE A", "RENAME B C");
        assertSays(undo("Folder A deleted"), "folder created again");

        Answer page = browser.get("/timeline");
        assertSays(page, "Folder B renamed to C");
        assertFalse(page.body().contains("Delete them again"));
    }

    private void share(String owner, String mailbox, String rights) {
        api.call(
                        root,
                        "mailbox share",
                        "account",
                        owner,
                        "mailbox",
                        mailbox,
                        "with",
                        ada,
                        "rights",
                        rights)
                .ok();
    }

    @Test
    void aGuestUndoesInASharedMailboxWhileSheHasTheRights() throws IOException {
        String team = newAccount();
        fill(team, "INBOX", 5);
        share(team, "INBOX", "lrswite");
        share(team, "Sent", "lrswite");
        api.call(root, "account disable", "account", team).ok();
        api.call(root, "account shared", "account", team, "setting", "on").ok();
        empty(1, ada, "Shared/" + team + "/INBOX");
        String button =
                Browser.form(browser.get("/timeline"), "5 messages deleted from Inbox of " + team);

        share(team, "INBOX", "lr");
        assertSays(browser.post(button), "You may no longer read and change this folder");
        share(team, "INBOX", "lrswite");
        assertSays(browser.post(button), "5 messages are back");
        assertSays(browser.post(button), "Nothing was added twice");
        assertEquals(5, count(ada, "Shared/" + team + "/INBOX"));
    }

    @Test
    void aGuestLearnsNothingOfPrivateMailboxesOrOfEarlierTimes() throws IOException {
        String bob = newAccount();
        fill(bob, "INBOX", 3);
        fill(bob, "Private", 4);
        empty(9, bob, "INBOX");
        empty(9, bob, "Private");
        fill(bob, "INBOX", 2);
        share(bob, "INBOX", "lrswite");
        on(9, bob, "SELECT INBOX", "MOVE 1:2 Private");
        Answer page = browser.get("/timeline");
        assertFalse(page.body().matches("(?s).*(Private|127.0.0.9|deleted from).*"), page.body());
        assertSays(page, "to another folder");
        assertFalse(page.body().contains("/timeline/undo"), "she cannot take it back");
        JsonNode rows = api.call(root, "timeline show", "account", bob).ok().get("rows");
        assertEquals(3, rows.size());
        assertSays(
                browser.post("/timeline/undo", "row", rows.at("/0/id").asString()),
                "2 messages or folders stay");
        for (int i = 1; i < 3; i++) {
            assertEquals(
                    403,
                    browser.get("/timeline/row", "row", rows.get(i).get("id").asString()).status());
        }
        assertEquals(
                403,
                api.call(
                                root,
                                "timeline messages",
                                "account",
                                ada,
                                "row",
                                rows.at("/0/id").asString())
                        .status());
        assertEquals(0, count(bob, "INBOX"));
    }

    @Test
    void namesTheSharedAccountsBeyondTheFirstTen() {
        Stream.generate(this::newAccount)
                .limit(TimelineLimits.OWNERS + 1)
                .forEach(it -> share(it, "INBOX", "lrswite"));
        assertEquals(
                1,
                api.call(api.logIn(ada, ServedApi.PASSWORD), "timeline show", "account", ada)
                        .ok()
                        .get("otherOwners")
                        .size());
    }

    @Test
    void anEmptyFolderThatIsBackHasNothingToDeleteAgain() throws IOException {
        on(1, ada, "CREATE A", "RENAME A B", "DELETE B");
        browser.post(Browser.form(browser.get("/timeline"), "deleted with"));

        Answer page = browser.get("/timeline");
        assertSays(page, "Folder A renamed to B", "Undone");
        assertFalse(page.body().contains("Delete them again"));
    }

    @Test
    void saysThatMailHasExpired() throws IOException {
        fill(ada, "INBOX", 2);
        empty(1, ada, "INBOX");
        String button = Browser.form(browser.get("/timeline"), "2 messages");
        api.call(root, "account retention", "account", ada, "period", "PT0S").ok();
        assertSays(browser.post(button), "no longer kept");
    }

    @Test
    void theStoryHasMailThatWasNeverStored() throws IOException {
        api.call(
                        root,
                        "filter add",
                        "account",
                        ada,
                        "field",
                        "subject",
                        "match",
                        "is",
                        "value",
                        "offer",
                        "discard",
                        true)
                .ok();
        api.call(root, "account quota", "account", ada, "messages", 1).ok();
        try (var mta = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
            mta.greet();
            for (String it : List.of("offer", "stored", "ticket", "ticket")) {
                mta.deliver(
                        ada,
                        "From: Eve <eve@b.example>\r\nSubject: %s\r\nMessage-ID: <%s@b>\r\n\r\nText\r\n"
                                .formatted(it, it)
                                .getBytes(StandardCharsets.UTF_8));
            }
        }
        assertSays(browser.get("/timeline", "q", "<offer@b>"), "offer A filter discarded it Eve");
        assertSays(
                browser.get("/timeline", "q", "tick"), "ticket Refused, as the account was full");
        JsonNode forSupport = api.call(root, "message undelivered", "account", ada).ok();
        assertEquals(2, forSupport.get("messages").size());
        assertFalse(forSupport.toString().matches(".*(offer|ticket|eve).*"));
        JsonNode arrived =
                api.call(root, "event list", "account", ada).ok().at("/events/0/message");
        assertEquals(
                List.of("<stored@b>", ada),
                List.of(
                        arrived.path("messageId").asString(),
                        arrived.path("recipient").asString()));
    }
}
