package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of {@link SnapshotStore}. */
public abstract class SnapshotStoreContract {
    private final AccountId account = new AccountId(UUID.randomUUID());

    protected abstract SnapshotStore snapshots();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4_000, 512 * 1024, 512 * 1024 + 1, MailboxLimits.OBJECT_OCTETS})
    void returnsWhatWasStored(int size) {
        ObjectId id = newId();
        Octets object = random(size);
        snapshots().put(account, id, object);
        assertEquals(object, snapshots().get(account, id));
    }

    @Test
    void puttingTheSameObjectAgainChangesNothing() {
        ObjectId id = newId();
        Octets object = random(1_000);
        snapshots().put(account, id, object);
        snapshots().put(account, id, object);
        assertEquals(object, snapshots().get(account, id));
    }

    @Test
    void refusesObjectsThatAreTooLarge() {
        Octets tooLarge = random(MailboxLimits.OBJECT_OCTETS + 1);
        ObjectId id = newId();
        assertThrows(IllegalArgumentException.class, () -> snapshots().put(account, id, tooLarge));
        assertMissing(account, id);
    }

    @Test
    void aMissingObjectIsCorruption() {
        assertMissing(account, newId());
    }

    @Test
    void separatesAccounts() {
        ObjectId id = newId();
        snapshots().put(account, id, random(10));
        assertMissing(new AccountId(UUID.randomUUID()), id);
    }

    @Test
    void deletesOnlyTheseObjects() {
        ObjectId kept = newId();
        ObjectId first = newId();
        ObjectId second = newId();
        Octets object = random(100);
        List.of(kept, first, second).forEach(id -> snapshots().put(account, id, object));
        snapshots().delete(account, List.of(first, newId(), second));
        assertMissing(account, first);
        assertMissing(account, second);
        assertEquals(object, snapshots().get(account, kept));
    }

    @Test
    void listsEachObjectOnce() {
        Set<ObjectId> ids = new HashSet<>();
        for (int i = 0; i < 40; i++) {
            ObjectId id = newId();
            ids.add(id);
            snapshots().put(account, id, random(i == 0 ? 1_500_000 : 10));
        }
        ObjectId gone = newId();
        snapshots().put(account, gone, random(10));
        snapshots().delete(account, List.of(gone));
        snapshots().put(new AccountId(UUID.randomUUID()), newId(), random(10));

        List<ObjectId> listed = snapshots().list(account);
        assertEquals(ids, Set.copyOf(listed));
        assertEquals(ids.size(), listed.size());
        assertEquals(List.of(), snapshots().list(new AccountId(UUID.randomUUID())));
    }

    @Test
    void deletingNoObjectsSucceeds() {
        snapshots().delete(account, List.of());
    }

    private void assertMissing(AccountId owner, ObjectId id) {
        var refusal = assertThrows(MailException.class, () -> snapshots().get(owner, id));
        assertEquals(MailError.CORRUPTION, refusal.error());
    }

    private static ObjectId newId() {
        return new ObjectId(UUID.randomUUID());
    }

    private static Octets random(int size) {
        byte[] bytes = new byte[size];
        new SplittableRandom(size).nextBytes(bytes);
        return Octets.wrap(bytes);
    }
}
