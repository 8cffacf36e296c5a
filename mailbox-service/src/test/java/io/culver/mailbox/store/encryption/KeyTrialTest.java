package io.culver.mailbox.store.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.StoredCredential;
import io.culver.accounts.store.StoredLogins;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.KeyRecovery;
import io.culver.mailbox.store.KeyRecovery.Outcome;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which stored values show that a key from a backup is the right one. */
class KeyTrialTest {
    private static final AccountId ADA = new AccountId(new UUID(1, 1));
    private static final Octets PLAIN = Octets.wrap(new byte[] {1, 2, 3, 4, 5, 6, 7});
    private static final Octets OTHER_KEY = Octets.wrap(new byte[SealingKey.OCTETS]);

    private final Store store = EncryptedStores.open(MemoryStore::open);
    private final KeyRecovery recovery = store.encryption().orElseThrow().recovery();
    private final KeyRows rows =
            new KeyRows(
                    store.accounts().registry(),
                    store.encryption().orElseThrow().masterKeys(),
                    new SecureRandom());
    private final AccountLog below = ((EncryptedLog) store.accountLog()).stored();
    private DataKey row;
    private Octets key;

    @BeforeEach
    void loseTheKey() {
        store.accountLog().create(ADA, Head.EMPTY);
        row = rows.find(ADA).orElseThrow();
        key = rows.open(row).orElseThrow();
        assertTrue(rows.delete(row));
    }

    private void append(Octets entry) {
        var commit = new Commit(new CommitId(UUID.randomUUID()), List.of(entry));
        var _ = below.append(ADA, below.head(ADA).orElseThrow(), commit);
    }

    private byte[] nextEntry(Octets dataKey) {
        Place place = EncryptedLog.place(ADA, below.head(ADA).orElseThrow().seq().value() + 1);
        return ValueFormat.encrypt(
                new SealingKey(dataKey.shared()), place, PLAIN.shared(), new SecureRandom());
    }

    private void appendDamaged() {
        byte[] entry = nextEntry(key);
        entry[entry.length - 1] ^= 1;
        append(Octets.wrap(entry));
    }

    @Test
    void anOlderEntryDecidesIfTheNewestArePlainOrDamaged() {
        append(Octets.wrap(nextEntry(key)));
        for (int i = 0; i < 100; i++) {
            append(PLAIN);
        }
        appendDamaged();

        assertTrue(recovery.isLost(ADA));
        assertEquals(Outcome.WRONG, recovery.recover(row, OTHER_KEY));
        assertEquals(Optional.empty(), rows.find(ADA));
        assertEquals(Outcome.TAKEN, recovery.recover(row, key));
        assertFalse(recovery.isLost(ADA));
    }

    @ParameterizedTest
    @ValueSource(strings = {"logins", "credential", "manifest"})
    void anotherValueDecidesIfTheLogIsPlain(String kind) {
        append(PLAIN);
        assertTrue(rows.exchange(ADA, Optional.empty(), Optional.of(row)));
        var logins = new StoredLogins(UUID.randomUUID(), Optional.of(Instant.EPOCH), PLAIN);
        var manifest = new IndexManifest(UUID.randomUUID(), PLAIN);
        assertTrue(
                switch (kind) {
                    case "logins" -> store.accounts().logins().swap(ADA, Optional.empty(), logins);
                    case "manifest" -> store.indexManifests().swap(ADA, Optional.empty(), manifest);
                    default ->
                            store.accounts()
                                    .credentials()
                                    .add(ADA, new StoredCredential("0a", PLAIN));
                });
        assertTrue(rows.delete(row));

        assertTrue(recovery.isLost(ADA));
        assertEquals(Outcome.WRONG, recovery.recover(row, OTHER_KEY));
        assertEquals(Outcome.TAKEN, recovery.recover(row, key));
    }

    @Test
    void damageProvesNoKey() {
        appendDamaged();

        assertEquals(Outcome.UNPROVEN, recovery.recover(row, key));
        assertEquals(Optional.empty(), rows.find(ADA));
    }

    @Test
    void aKeyThatOpensAnyValueStays() {
        append(Octets.wrap(nextEntry(key)));
        assertEquals(Outcome.TAKEN, recovery.recover(row, key));
        append(Octets.wrap(nextEntry(OTHER_KEY)));

        assertEquals(Outcome.NEEDLESS, recovery.recover(row, OTHER_KEY));
        assertEquals(Optional.of(key), rows.find(ADA).flatMap(rows::open));
    }

    @Test
    void withoutEncryptedValuesAKeyOnlyFillsTheGap() {
        append(PLAIN);

        assertEquals(Outcome.TAKEN, recovery.recover(row, key));
        assertTrue(rows.find(ADA).orElseThrow().hasPlainData());
        assertEquals(Outcome.NEEDLESS, recovery.recover(row, OTHER_KEY));
    }
}
