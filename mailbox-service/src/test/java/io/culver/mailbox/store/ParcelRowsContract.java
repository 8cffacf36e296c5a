package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.store.ParcelRows.Stored;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What every {@link ParcelRows} promises. */
public abstract class ParcelRowsContract {
    private final AccountId account = new AccountId(UUID.randomUUID());

    protected abstract ParcelRows rows();

    private Stored add(long number, int size) {
        var row = new Stored(number, UUID.randomUUID(), Octets.wrap(new byte[size]));
        assertTrue(rows().swap(account, Optional.empty(), row));
        return row;
    }

    @Test
    void replacesAndDeletesOnlyTheExpectedVersion() {
        Stored first = add(7, ObjectLimits.ROW_OCTETS);
        var next = new Stored(7, UUID.randomUUID(), Octets.wrap(new byte[] {1}));
        assertFalse(rows().swap(account, Optional.empty(), next));
        assertFalse(rows().swap(account, Optional.of(next.version()), next));
        assertEquals(Optional.of(first), rows().find(account, 7));
        assertTrue(rows().swap(account, Optional.of(first.version()), next));
        assertFalse(rows().delete(account, 7, first.version()));
        assertTrue(rows().delete(account, 7, next.version()));
        assertEquals(Optional.empty(), rows().find(account, 7));
        assertFalse(rows().swap(account, Optional.of(next.version()), first));
    }

    @Test
    void listsRowsThatAreNotNegativeInOrder() {
        Stored key = add(-1, 1);
        List<Stored> labels =
                LongStream.of(0, 1, 255, 256, 1L << 40).mapToObj(it -> add(it, 2)).toList();
        assertEquals(labels, rows().list(account, 0, 10));
        assertEquals(labels.subList(2, 4), rows().list(account, 2, 2));
        assertEquals(Optional.of(key), rows().find(account, -1));
    }

    @Test
    void visitsEachAccountOnce() {
        var _ = List.of(add(-2, 1), add(3, 1));
        List<AccountId> visited = new ArrayList<>();
        rows().forEachAccount(visited::add);
        assertEquals(1, Collections.frequency(visited, account));
    }
}
