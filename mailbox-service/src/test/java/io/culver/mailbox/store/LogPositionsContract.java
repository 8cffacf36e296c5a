package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.store.LogPositions.Receiver;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract of {@link LogPositions}. */
public abstract class LogPositionsContract {
    private static final Receiver FILTER = Receiver.SPAM_FILTER;

    private final AccountId account = new AccountId(UUID.randomUUID());

    protected abstract LogPositions positions();

    private static Stored row(long known) {
        return new Stored(
                UUID.randomUUID(),
                UUID.randomUUID(),
                new LogPosition(new ModSeq(known), 7),
                new ModSeq(known + 2));
    }

    @Test
    void changesOnlyTheExpectedVersion() {
        Stored first = row(1);
        Stored second = row(2);
        assertFalse(positions().swap(FILTER, account, Optional.of(first.version()), second));
        assertTrue(positions().swap(FILTER, account, Optional.empty(), first));
        assertFalse(positions().swap(FILTER, account, Optional.empty(), second));
        assertEquals(Optional.of(first), positions().find(FILTER, account));
        assertTrue(positions().swap(FILTER, account, Optional.of(first.version()), second));
        assertFalse(positions().delete(FILTER, account, first.version()));
        assertEquals(Optional.of(second), positions().find(FILTER, account));
        assertTrue(positions().delete(FILTER, account, second.version()));
        assertEquals(Optional.empty(), positions().find(FILTER, account));
    }

    @Test
    void findsAndListsARowWhoseCommitHasNotCome() {
        Optional<UUID> version = Optional.empty();
        for (int i = 0; i < 4; i++) {
            Stored next = row(i);
            assertFalse(
                    positions()
                            .swapBeforeCommit(FILTER, account, Optional.of(next.version()), next));
            assertTrue(
                    i == 2
                            ? positions().swap(FILTER, account, version, next)
                            : positions().swapBeforeCommit(FILTER, account, version, next));
            assertEquals(Optional.of(next), positions().find(FILTER, account));
            assertEquals(
                    1,
                    Collections.frequency(
                            positions().list(FILTER, FILTER.sliceOf(account)::equals, 1_000),
                            account));
            version = Optional.of(next.version());
        }
        assertTrue(positions().delete(FILTER, account, version.orElseThrow()));
        assertFalse(
                positions().list(FILTER, FILTER.sliceOf(account)::equals, 1_000).contains(account));
        assertEquals(Optional.empty(), positions().find(FILTER, account));
    }

    @Test
    void keepsTheRowsOfReceiversApart() {
        List<Receiver> all =
                List.of(
                        FILTER,
                        new Receiver(257, 8),
                        new Receiver(Integer.MAX_VALUE, DirectorySlice.COUNT));
        for (Receiver receiver : all) {
            assertTrue(
                    positions().swap(receiver, account, Optional.empty(), row(receiver.number())));
        }

        for (Receiver receiver : all) {
            List<AccountId> listed = new ArrayList<>();
            positions().forEach(receiver, receiver.sliceOf(account), listed::add);
            assertEquals(1, Collections.frequency(listed, account));
            Stored row = positions().find(receiver, account).orElseThrow();
            assertEquals(receiver.number(), row.position().known().value());
            assertTrue(positions().delete(receiver, account, row.version()));
        }
    }

    /** More than the embedded store reads at once, in the last slice; and one in its neighbour. */
    @Test
    void listsTheAccountsOfASlice() {
        var last = new DirectorySlice(DirectorySlice.COUNT - 1);
        Stored row = row(1);
        List<AccountId> all = new ArrayList<>();
        for (int i = 0; i <= 260; i++) {
            long high = UUID.randomUUID().getMostSignificantBits();
            all.add(new AccountId(new UUID(high, i == 0 ? -2 : -1)));
            assertTrue(positions().swap(FILTER, all.getLast(), Optional.empty(), row));
        }
        List<AccountId> listed = new ArrayList<>();
        positions().forEach(FILTER, last, listed::add);
        listed.retainAll(all);
        assertEquals(260, listed.size());
        assertEquals(Set.copyOf(all.subList(1, all.size())), Set.copyOf(listed));
        all.forEach(it -> positions().delete(FILTER, it, row.version()));
    }

    @Test
    void deletingASharedRowSparesALaterVersion() {
        SharedPositionRows rows = positions().shared();
        Octets value = Octets.wrap(new byte[] {1});
        for (int life = 0; life < 20; life++) {
            assertTrue(rows.swap(account, Optional.empty(), UUID.randomUUID(), value));
            assertFalse(rows.swap(account, Optional.empty(), UUID.randomUUID(), value));
            SharedPositionRows.Found first = rows.find(account).orElseThrow();
            assertTrue(rows.swap(account, Optional.of(first.version()), UUID.randomUUID(), value));

            rows.delete(account, first);
            SharedPositionRows.Found second = rows.find(account).orElseThrow();
            assertEquals(value, second.value());
            rows.delete(account, second);
            assertEquals(Optional.empty(), rows.find(account));
            assertFalse(
                    rows.swap(account, Optional.of(second.version()), UUID.randomUUID(), value));
        }
    }

    @Test
    void eachSharedRowIsInOneRangeOfSlices() {
        SharedPositionRows rows = positions().shared();
        List<AccountId> all =
                LongStream.rangeClosed(-260, 2)
                        .mapToObj(it ->
                                new AccountId(
                                        new UUID(it, account.value().getLeastSignificantBits())))
                        .toList();
        all.forEach(it ->
                assertTrue(
                        rows.swap(
                                it,
                                Optional.empty(),
                                UUID.randomUUID(),
                                Octets.wrap(new byte[1]))));

        List<AccountId> listed = new ArrayList<>();
        DirectorySlice.ALL.stream()
                .gather(Gatherers.windowFixed(300))
                .forEach(some ->
                        rows.forEach(some.getFirst(), some.getLast(), (it, _) -> listed.add(it)));

        all.forEach(it -> assertEquals(1, Collections.frequency(listed, it)));
    }

    @Test
    void listsSeveralSlicesAtOnce() {
        Receiver standby = Receiver.STANDBY;
        assertTrue(positions().swap(standby, account, Optional.empty(), row(1)));
        assertEquals(List.of(account), positions().list(standby, _ -> true, 10));
        assertEquals(
                List.of(),
                positions().list(standby, it -> !it.equals(standby.sliceOf(account)), 10));
        assertEquals(List.of(), positions().list(standby, _ -> true, 0));
    }

    /** More than Cassandra deletes together. */
    @Test
    void deletesManyRowsButNoneThatHasChanged() {
        var receiver = new Receiver(258, 1);
        Stored done = row(1);
        Stored later = row(2);
        List<AccountId> all =
                Stream.generate(() -> new AccountId(UUID.randomUUID())).limit(60).toList();
        all.forEach(it -> assertTrue(positions().swap(receiver, it, Optional.empty(), done)));
        assertEquals(7, positions().listRows(receiver, _ -> true, 7).size());

        positions()
                .deleteIf(
                        receiver,
                        all,
                        (id, row) -> {
                            if (id.equals(all.getFirst())) {
                                assertTrue(
                                        positions()
                                                .swap(
                                                        receiver,
                                                        id,
                                                        Optional.of(row.version()),
                                                        later));
                            }
                            return !id.equals(all.getLast());
                        });
        assertEquals(
                Map.of(all.getFirst(), later, all.getLast(), done),
                positions().listRows(receiver, _ -> true, 100));
        positions().deleteIf(receiver, all, (_, _) -> true);
        assertEquals(Map.of(), positions().listRows(receiver, _ -> true, 100));
    }
}
