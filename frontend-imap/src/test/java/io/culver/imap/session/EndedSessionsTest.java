package io.culver.imap.session;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.credential.AppPasswords;
import io.culver.imap.host.CulverHost;
import io.culver.model.AccountId;
import io.culver.model.login.AppPassword;
import io.culver.model.login.OpenSession;
import io.culver.model.login.SessionFilter;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.testkit.imap.ImapClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sessions that must end: their clients are disconnected, whatever they do. */
class EndedSessionsTest {
    private static final String NEW_PASSWORD = "battery staple";

    private final CountDownLatch held = new CountDownLatch(1);
    private CulverHost host;

    @BeforeEach
    void start() {
        host = new CulverHost(Optional.empty());
        host.newAccount();
    }

    @AfterEach
    void stop() {
        held.countDown();
        host.close();
    }

    private ImapClient loggedIn() {
        ImapClient client = host.connect();
        client.read();
        host.login(client);
        return client;
    }

    private ImapClient selected() {
        ImapClient client = loggedIn();
        client.command("SELECT INBOX").orThrow();
        return client;
    }

    @Test
    void aNewPasswordEndsSessionsInEveryState() {
        ImapClient withoutMailbox = loggedIn();
        ImapClient idle = selected();
        idle.sendLine("i IDLE");
        assertTrue(idle.read().startsWith("+"));
        host.node().hold(MessagesGrpc.getSearchMethod(), held);
        ImapClient busy = selected();
        busy.sendLine("s SEARCH ALL");

        host.setPassword(NEW_PASSWORD);
        for (ImapClient client : List.of(withoutMailbox, idle)) {
            assertEquals("* BYE Password was changed; log in again", client.read().text());
            assertTrue(client.readsEnd());
        }
        assertTrue(busy.readsEnd());
        try (ImapClient again = host.connect()) {
            again.read();
            again.login(host.login(), NEW_PASSWORD).orThrow();
            again.command("LIST \"\" *").orThrow();
        }
    }

    @Test
    void aRevokedAppPasswordEndsItsSessionsOnly() {
        AppPasswords passwords = host.node().service().accounts().appPasswords();
        AccountId account = host.idOf(host.login());
        var terms =
                new AppPassword.Terms(
                        "phone",
                        Optional.empty(),
                        List.of(),
                        AppPassword.Access.of(false, false, false));
        var secret = new String(passwords.add(account, terms).reveal(), StandardCharsets.UTF_8);
        ImapClient phone = host.connect();
        phone.read();
        phone.login(host.login(), secret).orThrow();
        ImapClient other = loggedIn();

        passwords.revoke(account, "phone");
        assertEquals("* BYE Credential was revoked; log in again", phone.read().text());
        assertTrue(phone.readsEnd());
        other.command("LIST \"\" *").orThrow();
        other.close();
    }

    @Test
    void aDeletedAccountEndsItsSessionsOnly() {
        ImapClient deleted = loggedIn();
        String login = host.login();
        host.newAccount();
        ImapClient other = loggedIn();

        host.deleteAccount(login);
        assertEquals("* BYE Account was deleted", deleted.read().text());
        assertTrue(deleted.readsEnd());
        other.command("LIST \"\" *").orThrow();
        other.close();
    }

    @Test
    void operatorsSeeAndEndSessions() {
        ImapClient first = loggedIn();
        first.command("ID (\"name\" \"Example Mail\")").orThrow();
        eventually(() ->
                list().stream().anyMatch(it -> it.client().program().contains("Example Mail")));
        ImapClient second = selected();
        eventually(() -> list().size() == 2);
        list().forEach(it -> assertEquals(host.login(), it.user().value()));

        assertEquals(1, end(new SessionFilter.Named(list().getFirst().name())));
        assertEquals("* BYE Session was ended by an administrator", first.read().text());
        assertTrue(first.readsEnd());
        assertEquals(1, end(new SessionFilter.OfAccount(host.idOf(host.login()))));
        assertEquals("* BYE Session was ended by an administrator", second.read().text());
        eventually(() -> list().isEmpty());
    }

    private int end(SessionFilter filter) {
        return host.node().service().accounts().revokedLogins().end(filter).sessions();
    }

    private List<OpenSession> list() {
        return host.sessions(new SessionFilter.All());
    }
}
