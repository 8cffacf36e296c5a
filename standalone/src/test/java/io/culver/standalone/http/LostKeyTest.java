package io.culver.standalone.http;

import static io.culver.standalone.http.MarkedAccount.NAME;
import static io.culver.standalone.http.MarkedAccount.NEIGHBOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Encryption;
import io.culver.model.AccountId;
import io.culver.standalone.http.KeyedServer.Loss;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lost data keys in the embedded store, and in its backups. */
@Proof
class LostKeyTest extends LostKeyContract {
    @Override
    Map<String, Object> store() {
        return Map.of();
    }

    private void restoreOwnBackup() throws IOException {
        Path backup = folder.resolve("backup");
        server.must("backup " + backup);
        server.restore(backup);
        server.must("cluster adopt");
    }

    private String validity(String name) {
        try (ImapClient client = server.api.imap(name)) {
            return client.command("STATUS INBOX (UIDVALIDITY)")
                    .orThrow()
                    .untagged()
                    .getFirst()
                    .text();
        }
    }

    private boolean isRestoreOver() {
        server.node().rounds().stream()
                .filter(it -> it.name().equals("renewals"))
                .forEach(it -> WholeAccountContract.runOnce(server.node(), it));
        return server.registry().find("store", "restore").isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aRestoredStoreServesTheOthersAndRenewsTheAccountLater(Loss loss) throws IOException {
        AccountId ada = addWithMail(ADA);
        AccountId eve = addWithMail("eve@example.org");
        var _ = addWithMail(NEIGHBOUR);
        String before = validity(ADA);
        Registry.Row right = server.lose(ada, loss);
        server.lose(eve, loss);
        restoreOwnBackup();

        assertEquals(List.of("first"), server.words(NEIGHBOUR));
        assertEquals(4, server.deliver(ADA, "deferred"));
        server.fails("encryption status", ADA + ": its data key is missing");
        server.must("account delete --now eve@example.org");
        server.purge(eve);
        assertTrue(!isRestoreOver());

        server.restart();
        server.putBack(ada, right);
        assertNotEquals(before, validity(ADA));
        assertEquals(List.of("first"), server.words(ADA));
        assertTrue(isRestoreOver());
    }

    @Test
    void aBackupWithoutTheKeyOfTheInstallationIsRestored() throws IOException {
        var _ = addWithMail(ADA);
        server.lose(Encryption.INSTALLATION, Loss.DAMAGED);
        restoreOwnBackup();
        assertEquals(List.of("first"), server.words(ADA));
    }

    @Test
    void anErasureWithoutTheKeyFindsMailBeyondSkippedIds() throws IOException {
        AccountId ada = server.add(ADA);
        server.must("account resync " + ADA);
        assertErasesLargeMessage(ada);
    }

    @Test
    void commandsAndPagesShowWhatIsReadable() throws Exception {
        AccountId id = addMarked();
        server.must("account disable " + NAME);
        server.must("mailbox share %s INBOX --with=%s --rights=lr".formatted(NEIGHBOUR, NAME));
        String token = server.api.administrator("chief", false, false);
        server.lose(id, Loss.DELETED);

        String shown = server.must("account show " + NAME);
        for (String it :
                List.of(
                        "id: " + id,
                        "state: disabled",
                        "mail: key_missing",
                        "its key is missing")) {
            assertTrue(shown.contains(it), shown);
        }
        assertEquals(
                "key_missing",
                server.api
                        .call(token, "account show", "account", NAME)
                        .ok()
                        .path("mail")
                        .asString());
        server.fails("account paused", NAME + " was not checked");
        assertTrue(
                server.fails("search status --all", NAME + ": its key is missing")
                        .contains(NEIGHBOUR + ": index"));
        assertTrue(
                server.fails("mailbox shares " + NEIGHBOUR, "what " + NAME + " shares is unknown")
                        .contains("INBOX: lr for " + NAME));

        var browser = new Browser(server.api);
        browser.post("/login/token", "token", token);
        assertTrue(browser.isLoggedIn());
        for (String it :
                "/ /accounts /accounts/csv /accounts/undelete /administrators /attention /domains /groups /people /tasks"
                        .split(" ", -1)) {
            assertEquals(200, browser.get(it).status(), it);
        }
        Browser.assertSays(
                browser.get("/cluster"), "The store lacks the data key of account " + id);
        ServedApi.Answer account = browser.get("/account", "account", NAME);
        assertEquals(200, account.status());
        Browser.assertSays(
                account, "The key of the account is missing", MarkedAccount.word("alias"));
        Browser.assertSays(
                browser.get("/sharing", "account", NEIGHBOUR), NAME + " cannot be listed");
        for (String it :
                "/absence /app-passwords /filters /safety /security /sharing /timeline"
                        .split(" ", -1)) {
            assertEquals(200, browser.get(it, "account", NEIGHBOUR).status(), it);
            Browser.assertSays(
                    browser.get(it, "account", NAME), "The key of the account is missing");
        }
    }
}
