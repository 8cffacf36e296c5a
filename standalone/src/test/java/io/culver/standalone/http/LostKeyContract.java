package io.culver.standalone.http;

import static io.culver.standalone.http.MarkedAccount.NAME;
import static io.culver.standalone.http.MarkedAccount.NEIGHBOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.intent.Intents;
import io.culver.accounts.store.Intent;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.standalone.erasure.ScannedRows;
import io.culver.standalone.http.KeyedServer.Loss;
import io.culver.storage.catalogue.Section;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What still works while the data key of an account is lost, and what waits. */
@Timeout(300)
abstract class LostKeyContract {
    static final String ADA = "ada@example.org";
    static final String RECOVER = "culver encryption recover-key";

    @TempDir Path folder;
    KeyedServer server;

    /** The settings of a store that no other test has used. */
    abstract Map<String, Object> store();

    @BeforeEach
    void start() throws IOException {
        server = new KeyedServer(folder, store());
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    AccountId addWithMail(String name) throws IOException {
        AccountId id = server.add(name);
        assertEquals(2, server.deliver(name, "first"));
        return id;
    }

    private String enable() throws IOException {
        return "encryption enable --safe-copy="
                + Files.copy(server.keyFile, folder.resolve("copy"));
    }

    AccountId addMarked() throws Exception {
        try (var pushes = new PushService()) {
            var _ = new MarkedAccount(server.api, pushes);
        }
        server.must("objects move");
        server.must("search rebuild " + NAME);
        return server.idOf(NAME);
    }

    @ParameterizedTest
    @EnumSource
    void theLossIsNamedBeforeAnyCallFailsAndMailWaits(Loss loss) throws IOException {
        AccountId ada = addWithMail(ADA);
        var _ = addWithMail(NEIGHBOUR);
        Registry.Row right = server.lose(ada, loss);

        Eventually.eventually(() ->
                server.api
                                .server
                                .meters()
                                .find("culver_missing_encryption_key")
                                .tag("key", "data key of account " + ada)
                                .gauge()
                        != null);
        server.advance(Duration.ofHours(3));
        server.fails(
                "cluster check",
                "data key of account " + ada + ": the store lacks it; run '" + RECOVER);
        String status = server.fails("encryption status", ADA + ": its data key is missing");
        assertTrue(status.contains("accounts with plain data: 0 of 2"), status);
        assertFalse(status.contains("encryption enable"), status);
        server.fails(enable(), RECOVER);
        assertTrue(server.fails("account verify --all", ADA).contains(NEIGHBOUR + ": "));
        assertTrue(server.fails("search rebuild --all", ADA).contains(NEIGHBOUR + ": rebuilt"));
        assertTrue(server.fails("account resync --all", ADA).contains(NEIGHBOUR + " anew"));
        assertEquals(4, server.deliver(ADA, "deferred"));

        server.putBack(ada, right);
        assertEquals(2, server.deliver(ADA, "second"));
        assertEquals(List.of("first", "second"), server.words(ADA));
        server.must("encryption status");
    }

    @ParameterizedTest
    @EnumSource
    void aRunningNodeStoresItsCachedKeyAgain(Loss loss) throws IOException {
        AccountId ada = addWithMail(ADA);
        server.loseRow(ada, loss);
        assertEquals(2, server.deliver(ADA, "second"));
        server.node().rounds().stream()
                .filter(it -> it.name().equals("master-keys"))
                .forEach(it -> WholeAccountContract.runOnce(server.node(), it));

        server.restart();
        assertEquals(List.of("first", "second"), server.words(ADA));
    }

    @ParameterizedTest
    @EnumSource
    void anAccountWithAllFeaturesIsErasedWithoutItsKey(Loss loss) throws Exception {
        AccountId id = addMarked();
        server.lose(id, loss);
        server.runRounds();
        server.must("objects status");
        server.must("account list");
        assertGuestLacksOnlyTheWholeList();

        switch (loss) {
            case DELETED -> server.must("account delete --now " + NAME);
            case DAMAGED -> {
                server.must("account delete " + NAME);
                server.must("site erase " + NAME);
            }
            case EXCHANGED -> {
                server.must("account delete " + NAME);
                server.fails("account undelete " + NAME, RECOVER);
            }
        }
        try (ImapClient client = server.api.imap(NEIGHBOUR)) {
            client.command("LIST \"\" *").orThrow();
        }
        server.must("domain remove " + MarkedAccount.DOMAIN);
        server.purge(id);

        server.must("encryption status");
        assertEquals(Optional.empty(), server.core().mail().store().accountLog().head(id));

        assertEquals(List.of(), server.core().mail().store().parcels().list(id, 0, 1));
        server.advance(Duration.ofDays(92));
        server.runRounds();
        assertEquals(
                List.of("data-key-XYZ"),
                new ScannedRows(server.core()).usedBy(id).stream().map(Section::form).toList());
    }

    private void assertGuestLacksOnlyTheWholeList() throws IOException {
        try (ImapClient guest = server.api.imap(NEIGHBOUR)) {
            assertTrue(guest.command("LIST \"\" *").status().startsWith("NO [UNAVAILABLE]"));
            for (String it :
                    List.of(
                            "LIST \"\" INBOX",
                            "CREATE Own",
                            "SELECT INBOX",
                            "STATUS Own (MESSAGES)",
                            "NAMESPACE",
                            "RENAME Own Mine",
                            "SUBSCRIBE Mine",
                            "DELETE Mine",
                            "GETQUOTAROOT INBOX")) {
                guest.command(it).orThrow();
            }
        }
        assertEquals(2, server.deliver(NEIGHBOUR, "first"));
        var guest = new JmapUser(server.api, NEIGHBOUR, "");
        String own = guest.session().path("primaryAccounts").iterator().next().asString();
        assertEquals(
                1,
                new JmapUser(server.api, NEIGHBOUR, own)
                        .call("Email/query", "")
                        .path("ids")
                        .size());
    }

    @Test
    void noFailedCommandKeepsAnAccountWithoutItsKeyFromItsDeletion() throws IOException {
        AccountId ada = addWithMail(ADA);
        var _ = addWithMail(NEIGHBOUR);
        server.must("mailbox share %s INBOX --with=%s --rights=lr".formatted(ADA, NEIGHBOUR));
        server.lose(ada, Loss.DELETED);

        server.must("account disable " + ADA);
        server.fails("account rename " + ADA + " eve@example.org", RECOVER);
        assertFalse(server.must("account list").contains("eve@"));
        server.fails("account enable " + ADA, "A key for stored mail is missing");
        assertTrue(server.core().accounts().accounts().intents().find(ada).isPresent());

        server.must("account delete " + ADA);
        try (ImapClient guest = server.api.imap(NEIGHBOUR)) {
            guest.command("LIST \"\" *").orThrow();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ARRIVAL", "UNDELETE", "RENAME", "SHARING"})
    void noInterruptedOperationKeepsAnAccountWithoutItsKeyFromItsDeletion(Intent.Kind kind)
            throws IOException {
        AccountId ada = addWithMail(ADA);
        server.lose(ada, Loss.EXCHANGED);
        Intents intents = server.core().accounts().accounts().intents();
        intents.claim(kind, ada, List.of(new LoginName(ADA))).abandon();

        server.must("account delete " + ADA);

        assertEquals(Optional.empty(), intents.find(ada).filter(it -> it.kind() == kind));
        assertFalse(server.must("account list").contains(ADA));
    }

    @Test
    void anErasureWithoutTheKeyDeletesAllChunks() throws IOException {
        assertErasesLargeMessage(server.add(ADA));
    }

    void assertErasesLargeMessage(AccountId ada) throws IOException {
        try (ImapClient client = server.api.imap(ADA)) {
            client.append(
                            "INBOX",
                            ("Subject: large\r\n\r\n" + "0123456789\r\n".repeat(100_000))
                                    .getBytes(StandardCharsets.US_ASCII))
                    .orThrow();
        }
        EmailId email =
                server.core().mail().owners().owner(ada).current().mailboxes().stream()
                        .flatMap(it -> NewMessage.stream(it.messages().all()))
                        .findAny()
                        .orElseThrow()
                        .email();
        Blob blob =
                Blob.of(
                        server.core()
                                .mail()
                                .store()
                                .messages()
                                .get(ada, List.of(email))
                                .found()
                                .values()
                                .iterator()
                                .next()
                                .decode());
        assertTrue(blob.chunks() > 8);
        server.lose(ada, Loss.DELETED);

        server.must("account delete --now " + ADA);
        Store store = server.core().mail().store();
        assertEquals(
                new MetaPage(Map.of(), Set.of(), 1), store.messages().get(ada, List.of(email)));
        for (int chunk : IntStream.range(0, blob.chunks()).toArray()) {
            assertEquals(
                    MailError.NO_SUCH_MESSAGE,
                    assertThrows(
                                    MailException.class,
                                    () -> store.blobs().getUnencrypted(blob.id(), chunk))
                            .error());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPackReplacesAnAccountWithoutItsKey(Loss loss) throws Exception {
        AccountId id = addMarked();
        server.must("sieve deactivate " + NAME);

        assertEquals(2, server.deliver(NAME, "first"));
        Path pack = folder.resolve("pack");
        server.must("account pack " + NAME + " " + pack);
        assertEquals(2, server.deliver(NAME, "lost"));
        server.lose(id, loss);

        server.fails("account unpack --replace " + pack, RECOVER);
        assertEquals(4, server.deliver(NAME, "deferred"));
        server.must("account delete " + (loss == Loss.DELETED ? "--now " : "") + NAME);
        server.must("account unpack --replace " + pack);

        server.restart();
        assertEquals(2, server.deliver(NAME, "later"));
        assertEquals(List.of("first", "later"), server.words(NAME));
        for (String it :
                List.of(
                        "account verify --content ",
                        "account show ",
                        "account logins ",
                        "account access-history ",
                        "message undelivered ",
                        "search rebuild ")) {
            server.must(it + NAME);
        }
        server.must("task list");
        server.must("objects move");
        server.runRounds();
        server.must("encryption status");
    }

    @Test
    void aHoldKeepsTheMailUntilItsKeyIsBack() throws IOException {
        AccountId ada = addWithMail(ADA);
        Path pack = folder.resolve("pack");
        server.must("account pack " + ADA + " " + pack);
        server.must("hold add order " + ADA);
        Registry.Row right = server.lose(ada, Loss.DELETED);

        server.must("account delete --now " + ADA);
        server.purge(ada);
        server.fails("account unpack --replace " + pack, "cannot be replaced");
        server.fails("encryption status", ADA + ": its data key is missing");
        assertEquals(Optional.empty(), server.keyOf(ada));

        server.putBack(ada, right);
        assertTrue(
                server.must("hold export order --output=" + folder.resolve("order.zip"))
                        .contains("1 of 1 messages found"));
    }

    @Test
    void aDeletedAccountReturnsWholeWithItsKey() throws IOException {
        AccountId ada = addWithMail(ADA);
        Registry.Row right = server.lose(ada, Loss.DAMAGED);
        server.must("account delete " + ADA);
        server.runRounds();

        server.putBack(ada, right);
        server.must("account undelete " + ADA);
        assertEquals(List.of("first"), server.words(ADA));
    }

    @ParameterizedTest
    @EnumSource
    void aNodeStartsWithoutTheKeyOfTheInstallation(Loss loss) throws Exception {
        AccountId marked = addMarked();
        var _ = addWithMail(ADA);
        Registry.Row right = server.lose(Encryption.INSTALLATION, loss);

        server.fails("encryption status", "missing: data key of the installation");
        server.fails(enable(), "is missing");
        assertEquals(List.of("first"), server.words(ADA));
        server.must("account delete --now " + NAME);

        server.putBack(Encryption.INSTALLATION, right);
        server.purge(marked);
        server.must("encryption status");
    }
}
