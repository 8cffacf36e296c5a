package io.culver.imap.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.testkit.imap.ImapClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** NOTIFY for mailboxes that others share. RFC 5465 §6 */
class SharedNotificationsTest {
    private static final byte[] MAIL =
            "Subject: news\r\n\r\nHello.\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final String MESSAGES = " (MessageNew MessageExpunge))";
    private static CulverHost host;

    private ImapClient owner;
    private ImapClient guest;
    private ImapClient guestsPhone;
    private String guestLogin;
    private String inbox;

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
        inbox = "\"Other Users/" + host.login() + "/INBOX\"";
        host.newAccount();
        guestLogin = host.login();
        guest = logIn();
        guestsPhone = logIn();
        owner.command("SETACL INBOX " + guestLogin + " lri").orThrow();
        owner.command("CREATE Private").orThrow();
    }

    private static ImapClient logIn() {
        ImapClient client = host.connect();
        client.read();
        host.login(client);
        return client;
    }

    @AfterEach
    void disconnect() {
        List.of(owner, guest, guestsPhone).forEach(ImapClient::close);
    }

    private void assertAnnounced(String mailbox, int messages) {
        String line = guest.read().text();
        assertTrue(line.startsWith("* STATUS " + mailbox + " (MESSAGES " + messages + " "), line);
    }

    /** Each check begins with the next event, so there was none before it. */
    @Test
    void announcesWhatTheUserMayRead() {
        guest.command("NOTIFY SET (subtree \"Other Users\"" + MESSAGES + " (personal" + MESSAGES)
                .orThrow();
        owner.append("INBOX", MAIL).orThrow();
        assertAnnounced(inbox, 1);
        owner.append("Private", MAIL).orThrow();
        guest.append(inbox, MAIL).orThrow();
        owner.append("INBOX", MAIL).orThrow();
        assertAnnounced(inbox, 3);

        owner.command("DELETEACL INBOX " + guestLogin).orThrow();
        owner.append("INBOX", MAIL).orThrow();
        guestsPhone.append("INBOX", MAIL).orThrow();
        assertAnnounced("INBOX", 1);
    }

    @Test
    void subscribedMailboxesAreThoseOfOthersToo() {
        guest.command("SUBSCRIBE " + inbox).orThrow();
        assertEquals(
                1,
                guest
                        .command("NOTIFY SET STATUS (subscribed" + MESSAGES)
                        .orThrow()
                        .untagged()
                        .stream()
                        .filter(it -> it.text().startsWith("* STATUS " + inbox))
                        .count());
        owner.append("INBOX", MAIL).orThrow();
        assertAnnounced(inbox, 1);
    }

    @Test
    void personalMailboxesAreOnesOwn() {
        guest.command("NOTIFY SET (personal" + MESSAGES).orThrow();
        owner.append("INBOX", MAIL).orThrow();
        guestsPhone.append("INBOX", MAIL).orThrow();
        assertAnnounced("INBOX", 1);
    }
}
