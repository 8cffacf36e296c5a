package io.culver.imap.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.imap.host.CulverHost;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.imap.RunningIdle;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A shared mailbox where each user has a \Seen of their own. */
class OwnSeenTest {
    private static final byte[] MAIL =
            "Subject: news\r\n\r\nHello.\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final String SETTING =
            "SETMETADATA INBOX (/shared/vendor/cmu/cyrus-imapd/sharedseen ";
    private static CulverHost host;

    private final List<ImapClient> clients = new ArrayList<>();
    private ImapClient owner;
    private ImapClient fred;
    private ImapClient fredsPhone;
    private ImapClient chris;
    private String shared;

    @BeforeAll
    static void start() {
        host = new CulverHost(Optional.empty());
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    @BeforeEach
    void share() {
        host.newAccount();
        owner = logIn();
        shared = "\"Other Users/" + host.login() + "/INBOX\"";
        owner.append("INBOX", MAIL).orThrow();
        owner.append("INBOX", MAIL).orThrow();
        owner.command(SETTING + "\"false\")").orThrow();
        owner.command("SELECT INBOX").orThrow();
        fred = newUser();
        fredsPhone = logIn();
        chris = newUser();
        for (ImapClient reader : List.of(fred, fredsPhone, chris)) {
            reader.command("SELECT " + shared).orThrow();
        }
    }

    private ImapClient newUser() {
        host.newAccount();
        owner.command("SETACL INBOX " + host.login() + " lrswite").orThrow();
        return logIn();
    }

    private ImapClient logIn() {
        ImapClient client = host.connect();
        clients.add(client);
        client.read();
        host.login(client);
        return client;
    }

    @AfterEach
    void disconnect() {
        clients.forEach(ImapClient::close);
    }

    private static List<String> lines(ImapClient client, String command) {
        return client.command(command).orThrow().untagged().stream()
                .map(ResponseLine::text)
                .toList();
    }

    private void assertUnseen(ImapClient client, String mailbox, int... numbers) {
        String found = "";
        for (int number : numbers) {
            found += " " + number;
        }
        client.command("NOOP").orThrow();
        assertEquals(List.of("* SEARCH" + found), lines(client, "SEARCH UNSEEN"));
        assertEquals(
                List.of("* STATUS " + mailbox + " (UNSEEN " + numbers.length + ")"),
                lines(client, "STATUS " + mailbox + " (UNSEEN)"));
    }

    @Test
    void eachUserSeesWhatTheyHaveRead() {
        var _ = lines(fred, "FETCH 1 BODY[TEXT]");
        chris.command("STORE 2 +FLAGS.SILENT (\\Seen)").orThrow();
        assertUnseen(fred, shared, 2);
        assertUnseen(chris, shared, 1);
        assertUnseen(owner, "INBOX", 1, 2);
        owner.command(SETTING + "\"true\")").orThrow();
        assertUnseen(chris, shared, 1, 2);
    }

    @Test
    void onlyTheUsersOwnSessionsAreNotified() {
        List<RunningIdle> idle = List.of(fredsPhone.idle(), chris.idle(), owner.idle());
        fred.command("STORE 1 +FLAGS.SILENT (\\Seen)").orThrow();
        assertEquals("* 1 FETCH (UID 1 FLAGS (\\Seen))", fredsPhone.read().text());
        fred.command("STORE 1 +FLAGS.SILENT (\\Flagged)").orThrow();
        assertEquals("* 1 FETCH (UID 1 FLAGS (\\Flagged \\Seen))", fredsPhone.read().text());
        assertEquals("* 1 FETCH (UID 1 FLAGS (\\Flagged))", chris.read().text());
        assertEquals("* 1 FETCH (UID 1 FLAGS (\\Flagged \\Recent))", owner.read().text());
        idle.forEach(RunningIdle::done);
    }

    /** RFC 7162 §3.1.3, §3.2.5 */
    @Test
    void mobileClientsSynchronizeTheirOwn() {
        String status = lines(chris, "STATUS " + shared + " (HIGHESTMODSEQ)").getFirst();
        String before = status.replaceAll("\\D+$|.*HIGHESTMODSEQ ", "").replace(")", "");
        fred.command("STORE 1 +FLAGS.SILENT (\\Seen)").orThrow();
        assertEquals(
                List.of("1"),
                lines(fredsPhone, "FETCH 1:2 (FLAGS) (CHANGEDSINCE " + before + ")").stream()
                        .filter(it -> it.contains("\\Seen"))
                        .map(it -> it.split(" ", -1)[1])
                        .distinct()
                        .toList());
        String stored =
                chris.command("STORE 1 (UNCHANGEDSINCE " + before + ") +FLAGS (\\Seen)")
                        .orThrow()
                        .tagged()
                        .text();
        assertFalse(stored.contains("MODIFIED"), stored);
        assertUnseen(chris, shared, 2);
    }

    @Test
    void copiesAndNewMessagesHaveTheFlagsOfTheirAuthor() {
        fred.command("STORE 1 +FLAGS.SILENT (\\Seen)").orThrow();
        fred.command("COPY 1 " + shared).orThrow();
        fred.append(shared + " (\\Seen)", MAIL).orThrow();
        fred.command("COPY 1:2 INBOX").orThrow();
        assertUnseen(fred, shared, 2);
        assertUnseen(chris, shared, 1, 2, 3, 4);
        assertEquals(
                List.of("* STATUS INBOX (MESSAGES 2 UNSEEN 1)"),
                lines(fred, "STATUS INBOX (MESSAGES UNSEEN)"));
    }
}
