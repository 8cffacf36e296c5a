package io.culver.standalone.http;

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
}
