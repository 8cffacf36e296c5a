package io.culver.standalone.operator;

import static io.culver.standalone.operator.EncryptionContract.assertSays;
import static io.culver.standalone.operator.EncryptionContract.keyOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.AccountId;
import java.util.Optional;
import java.util.Set;

/** Looks at the stored rows of data keys. */
final class KeyRowChecks {
    private KeyRowChecks() {}

    static Set<String> forms(Site site, AccountId account) {
        return KeyCodec.decodeKey(account, keyOf(site, account).orElseThrow().value())
                .forms()
                .keySet();
    }

    static void assertRefused(Site site, AccountId account, String arguments, String cause) {
        Optional<Registry.Row> before = keyOf(site, account);
        Site.Ended ended = site.run("encryption recover-key " + arguments);
        assertEquals(1, ended.exit(), ended.output());
        assertSays(cause, ended.output());
        assertEquals(before, keyOf(site, account));
    }
}
