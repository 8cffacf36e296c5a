package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.console.LateClock;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Which losses users are told of, by each protocol. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LossNoticesTest {
    private static final int LARGE = 6;
    private static final String EDGE =
            "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0.0.0 Safari/537.36 Edg/131.0.0.0";

    private final LateClock clock = new LateClock();
    private ServedApi api;
    private String root;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        api =
                JmapUser.serve(
                        data,
                        Map.of(
                                "culver.pop3.enabled",
                                true,
                                "culver.pop3.port",
                                0,
                                "culver.pop3.tls-port",
                                0,
                                "culver.console.address",
                                "https://mail.example",
                                "culver.console.notice-from",
                                LARGE),
                        clock);
        root = api.administrator("root", false, false);
        api.call(root, "domain add", "domain", "example.org").ok();
        api.call(root, "domain brand", "domain", "example.org", "name", "Harbour Mail").ok();
    }

    @AfterAll
    void stop() {
        api.close();
    }

    private JmapUser userWith(int messages, String... mailboxes) {
        JmapUser user = JmapUser.add(api, root);
        Stream.of(mailboxes).forEach(it -> fill(user, it, messages));
        return user;
    }

    private void fill(JmapUser user, String mailbox, int messages) {
        try (ImapClient it = api.imap(user.name())) {
            it.command("CREATE " + mailbox);
            for (int i = 0; i < messages; i++) {
                it.append(mailbox, "Subject: Mail\r\n\r\n".getBytes(StandardCharsets.UTF_8))
                        .orThrow();
            }
        }
    }

    private static void empty(JmapUser user, String mailbox) {
        user.imap(
                "ID (\"name\" \"Thunderbird\")",
                "SELECT " + mailbox,
                "STORE 1:* +FLAGS (\\Deleted)",
                "CLOSE");
    }

    private void deleteByPop3(JmapUser user) throws IOException {
        InetSocketAddress server = api.server.pop3().orElseThrow().address();
        try (var socket = new Socket(server.getAddress(), server.getPort())) {
            String deletions =
                    IntStream.rangeClosed(1, LARGE)
                            .mapToObj(it -> "DELE " + it + "\r\n")
                            .collect(Collectors.joining());
            socket.getOutputStream()
                    .write(
                            "USER %s\r\nPASS %s\r\n%sQUIT\r\n"
                                    .formatted(user.name(), user.password(), deletions)
                                    .getBytes(StandardCharsets.UTF_8));
            String responses =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertFalse(responses.contains("-ERR"), responses);
        }
    }

    private void destroyInABrowser(JmapUser user) {
        String request =
                "{%s, methodCalls: [['Email/set', {accountId: '%s', destroy: %s}, 'a']]}"
                        .formatted(
                                JmapUser.USING,
                                user.account(),
                                user.call("Email/query", "").get("ids"));
        api.send(
                        user.request("/jmap/api")
                                .header("User-Agent", EDGE)
                                .header("X-Forwarded-For", "192.0.2.7")
                                .header("Content-Type", "application/json")
                                .POST(
                                        HttpRequest.BodyPublishers.ofString(
                                                JmapUser.json(request).toString())))
                .ok();
    }

    private void advance(Duration time) {
        clock.lag(Duration.between(clock.instant().plus(time), Instant.now()));
    }

    /** The second notice comes from a later pass than the first, so that one has ended. */
    private void awaitAWholePass() {
        for (int i = 0; i < 2; i++) {
            JmapUser other = userWith(LARGE, "INBOX");
            empty(other, "INBOX");
            advance(Duration.ofSeconds(61));
            eventually(() -> notices(other).size() == 1);
        }
    }

    /** Each as its sender, recipient and text. */
    private static List<String> notices(JmapUser user) {
        return JmapUser.texts(user.call("Email/query", "").get("ids")).stream()
                .map(it -> user.email(it, "fetchTextBodyValues: true"))
                .filter(it -> it.get("subject").asString().endsWith("deleted from your mailbox"))
                .map(it ->
                        "%s <%s> to %s: %s"
                                .formatted(
                                        it.at("/from/0/name").asString(),
                                        it.at("/from/0/email").asString(),
                                        it.at("/to/0/email").asString(),
                                        it.get("bodyValues").findPath("value").asString()))
                .toList();
    }

    private static void assertTold(JmapUser user, String... lines) {
        List<String> notices = notices(user);
        assertEquals(1, notices.size(), lines[0]);
        String text = notices.getFirst();
        assertTrue(
                text.startsWith(
                        "Harbour Mail <postmaster@example.org> to "
                                + user.name()
                                + ": 6 messages of"),
                text);
        assertTrue(
                text.contains("https://mail.example/timeline")
                        && Stream.of(lines).allMatch(text::contains),
                text);
    }

    @Test
    void tellsOfWhatIsLostAndOfNothingElse() {
        JmapUser byJmap = userWith(LARGE, "Invoices");
        destroyInABrowser(byJmap);
        JmapUser scattered = userWith(2, "\"A\\\"\"", "B", "C");
        empty(scattered, "\"A\\\"\"");
        scattered.imap("SELECT B", "MOVE 1:* Trash", "RENAME C Trash/C");
        empty(scattered, "Trash");
        JmapUser owner = userWith(LARGE, "Team");
        JmapUser guest = userWith(0);
        owner.imap("SETACL Team " + guest.name() + " lrswite");
        empty(guest, "\"Other Users/" + owner.name() + "/Team\"");

        JmapUser tidy = userWith(LARGE, "Trash", "Junk", "Filed");
        tidy.imap("SELECT Filed", "COPY 1:* Archive", "STORE 1:* +FLAGS (\\Deleted)", "CLOSE");
        empty(tidy, "Trash");
        empty(tidy, "Junk");
        JmapUser quick = userWith(LARGE, "Lists");
        quick.imap("SELECT Lists", "MOVE 1:* Trash", "SELECT Trash", "MOVE 1 Lists");
        awaitAWholePass();

        assertTold(byJmap, "6 from “Invoices”, by Edge on Windows");
        assertTold(scattered, "2 from “A_”, by Thunderbird", "2 from “B”", "2 from “C”");
        assertTold(owner, "6 from “Team”, by " + guest.name());
        Stream.of(guest, tidy, quick).forEach(it -> assertEquals(List.of(), notices(it)));
    }

    @Test
    void doesNotTellAProgramThatHasDownloadedTheMailOrAnAccountThatHasTurnedItOff() {
        String[] deletion = {"STORE 1:* +FLAGS (\\Deleted)", "EXPUNGE"};
        JmapUser desk = userWith(LARGE, "INBOX", "Queue");
        desk.imap(
                "SELECT INBOX",
                "FETCH 1:* RFC822",
                deletion[0],
                deletion[1],
                "SELECT Queue",
                "FETCH 1:* BODY.PEEK[]",
                "MOVE 1:* Trash");
        JmapUser inParts = userWith(LARGE, "Lists");
        inParts.imap(
                "SELECT Lists",
                "FETCH 1:3 BODY[]<0.9999999>",
                "FETCH 4:* BODY[HEADER]",
                "FETCH 4:* BODY[TEXT]",
                deletion[0],
                deletion[1]);
        JmapUser glancing = userWith(LARGE, "Lists");
        glancing.imap(
                "SELECT Lists", "FETCH 1:* (BODY[HEADER] BODY[]<0.5>)", deletion[0], deletion[1]);
        JmapUser elsewhere = userWith(LARGE, "Lists");
        elsewhere.imap("SELECT Lists", "FETCH 1:* BODY[]");
        empty(elsewhere, "Lists");
        JmapUser quiet = userWith(LARGE, "Lists");
        api.call(root, "account loss-notices", "account", quiet.name(), "setting", "off").ok();
        empty(quiet, "Lists");

        awaitAWholePass();

        Stream.of(desk, inParts, quiet).forEach(it -> assertEquals(List.of(), notices(it)));
        Stream.of(glancing, elsewhere).forEach(it -> assertTold(it, "6 from “Lists”"));
        assertTrue(
                api.call(root, "account missing", "account", desk.name())
                        .ok()
                        .toString()
                        .contains("Queue"));
    }

    @Test
    void tellsOnceADayAndOfPop3MoreRarely() throws IOException {
        JmapUser fetching = userWith(2 * LARGE, "INBOX");
        JmapUser ada = userWith(LARGE, "A", "B", "C");
        deleteByPop3(fetching);
        empty(ada, "A");
        advance(Duration.ofSeconds(61));
        eventually(() -> notices(ada).size() + notices(fetching).size() == 2);

        empty(ada, "B");
        awaitAWholePass();
        assertTold(ada, "6 from “A”");

        advance(Duration.ofDays(1));
        deleteByPop3(fetching);
        empty(ada, "C");
        awaitAWholePass();
        assertEquals(2, notices(ada).size());
        assertTold(fetching, "6 from “Inbox”, by POP3", "after it has fetched it");
    }

    @Test
    void aFullAccountIsToldToo() {
        JmapUser user = userWith(LARGE, "Invoices");
        api.call(root, "account quota", "account", user.name(), "messages", "" + LARGE).ok();
        user.imap("SELECT Invoices", "MOVE 1:* Trash");
        awaitAWholePass();
        assertEquals(1, notices(user).size());
    }
}
