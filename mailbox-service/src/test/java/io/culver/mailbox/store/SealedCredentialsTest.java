package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.credential.SealedCredentials;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.StoredCredential;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKeys;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SealedCredentialsTest extends CredentialStoreContract {
    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);
    private static final String NEXT_KEY = KEY.replace('A', 'B').replace("B=", "A=");
    private static final AccountId ADA = new AccountId(new UUID(0, 1));
    private static final AccountId BOB = new AccountId(new UUID(0, 2));
    private static final Octets SEED = Octets.wrap("a seed".getBytes(StandardCharsets.US_ASCII));
    private static final StoredCredential FACTOR = new StoredCredential("second-factor", SEED);

    private final CredentialStore store = MemoryStore.open().accounts().credentials();
    private final CredentialStore sealed = with(KEY);

    @Override
    protected CredentialStore credentials() {
        return sealed;
    }

    private CredentialStore with(String... keys) {
        return new SealedCredentials(
                store, SealingKeys.parse(List.of(keys), new Random(keys.length)));
    }

    @Test
    void storesNoReadableSecret() {
        assertTrue(sealed.add(ADA, FACTOR));
        String stored =
                new String(
                        store.list(ADA).getFirst().value().toArray(), StandardCharsets.ISO_8859_1);
        assertFalse(stored.contains("seed"), stored);
    }

    @Test
    void opensWithOlderKeys() {
        sealed.add(ADA, FACTOR);
        assertEquals(List.of(FACTOR), with(NEXT_KEY, KEY).list(ADA));
        var refusal = assertThrows(MailException.class, () -> with(NEXT_KEY).list(ADA));
        assertEquals(MailError.UNAVAILABLE, refusal.error());
        assertThrows(MailException.class, () -> with().list(ADA));
    }

    @Test
    void readsWhatWasStoredWithoutAKey() {
        with().add(ADA, FACTOR);
        assertEquals(List.of(FACTOR), store.list(ADA));
        assertEquals(List.of(FACTOR), sealed.list(ADA));
        assertTrue(sealed.replace(ADA, FACTOR, Octets.EMPTY));
        assertEquals(List.of(FACTOR.with(Octets.EMPTY)), sealed.list(ADA));
    }

    /** As an account brings it that was packed from a backup. */
    @Test
    void takesACredentialThatIsSealedAlready() {
        sealed.add(ADA, FACTOR);
        StoredCredential packed = store.list(ADA).getFirst();
        store.deleteAll(ADA);
        sealed.add(ADA, packed);
        assertEquals(List.of(packed), store.list(ADA));
        assertEquals(List.of(FACTOR), sealed.list(ADA));

        byte[] place = (ADA + "/" + FACTOR.id()).getBytes(StandardCharsets.US_ASCII);
        Octets twice = SealingKeys.parse(List.of(KEY), new Random(1)).seal(packed.value(), place);
        assertTrue(store.replace(ADA, packed, twice));
        assertEquals(List.of(FACTOR), sealed.list(ADA), "as 0.6 has stored it");
    }

    @Test
    void opensNothingInAnotherPlace() {
        sealed.add(ADA, FACTOR);
        store.add(BOB, store.list(ADA).getFirst());
        assertThrows(MailException.class, () -> sealed.list(BOB));
    }

    @Test
    void refusesWhatIsNoKey() {
        assertThrows(IllegalArgumentException.class, () -> with("c2hvcnQ="));
        assertThrows(IllegalArgumentException.class, () -> with("not base64"));
    }
}
