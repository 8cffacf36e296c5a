package io.culver.storage.cassandra;

import static io.culver.mailbox.store.LogPositions.Receiver.STANDBY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DeletionIndex;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What Cassandra's tables do for a store that deletes much. */
class AgedTablesIT {
    private static final CassandraConfig CONFIG = SharedCassandra.config("aged_tables");

    /** Its deletion merges the tombstones. */
    private static final Stored MERGING = row(new UUID(0, 63));

    private final Store store = SharedCassandra.open(CONFIG);
    private final LogPositions positions = store.positions();

    @AfterEach
    void close() {
        store.close();
    }

    private static Stored row(UUID version) {
        return new Stored(version, version, LogPosition.after(new ModSeq(7)), new ModSeq(9));
    }

    private static AccountId accountIn(int slice) {
        return new AccountId(new UUID(UUID.randomUUID().getMostSignificantBits(), slice));
    }

    private void merge(int slice) {
        AccountId account = accountIn(slice);
        assertTrue(positions.swap(STANDBY, account, Optional.empty(), MERGING));
        assertTrue(positions.delete(STANDBY, account, MERGING.version()));
    }

    /** With more than a hundred rows, a merge deletes a range instead of the partition. */
    @Test
    void mergingTombstonesLosesNoRowThatIsWrittenMeanwhile()
            throws InterruptedException, ExecutionException {
        Map<AccountId, Stored> written = new ConcurrentHashMap<>();
        var merges = new Semaphore(0);
        var writer =
                new FutureTask<>(() -> {
                    for (int i = 0; i < 150; i++) {
                        merges.acquire();
                        AccountId account = accountIn(5);
                        Stored row = row(UUID.randomUUID());
                        assertTrue(positions.swap(STANDBY, account, Optional.empty(), row));
                        written.put(account, row);
                    }
                    return true;
                });
        Thread.startVirtualThread(writer);
        while (!writer.isDone()) {
            merges.release(5);
            merge(5);
        }

        assertTrue(writer.get());
        assertEquals(written, positions.listRows(STANDBY, it -> it.index() == 5, 1_000));
    }

    @Test
    void aListingMergesTheTombstonesOfAnEarlierVersion() {
        try (CqlSession session = SharedCassandra.connect(CONFIG)) {
            AccountId waiting = accountIn(6);
            assertTrue(positions.swap(STANDBY, waiting, Optional.empty(), MERGING));
            String slice = " FROM log_position WHERE receiver = 3 AND slice = 6";
            session.execute(
                    "DELETE" + slice + " AND account_id IN ?",
                    Stream.generate(UUID::randomUUID).limit(1_500).toList());
            assertEquals(
                    1, session.execute("SELECT *" + slice).getExecutionInfo().getWarnings().size());

            assertEquals(List.of(waiting), positions.list(STANDBY, it -> it.index() == 6, 9));

            assertEquals(
                    List.of(),
                    session.execute("SELECT *" + slice).getExecutionInfo().getWarnings());
            assertEquals(Optional.of(MERGING), positions.find(STANDBY, waiting));
        }
    }

    @Test
    void anOldIntentOutlastsTheEndsOfOthers() {
        Registry registry = store.accounts().registry();
        var old = new Registry.Row("intents/1", "old", Octets.wrap(new byte[1]));
        var merging = new Registry.Row("intents/1", "@", old.value());
        assertTrue(registry.add(old) && registry.add(merging) && registry.delete(merging));
        assertEquals(List.of(old), registry.list("intents/1", "", 9));
    }

    @Test
    void theIndexFindsDeletionsOfEarlierVersionsOnceItIsFilled() {
        AccountDirectory directory = store.accounts().directory();
        var index = new DeletionIndex(store.accounts().registry());
        var login = new LoginName("ada");
        List<LoginName> alias = List.of(new LoginName("king"));
        DirectoryEntry entry =
                new DirectoryEntry(login, accountIn(1), new PasswordHash("$none"))
                        .with(login, Set.copyOf(alias));
        assertTrue(directory.add(entry) && directory.delete(login, Instant.ofEpochSecond(9)));
        index.remove(entry);
        assertEquals(1, directory.findDeletions(alias).size());

        assertTrue(
                store.accounts()
                        .registry()
                        .add(
                                new Registry.Row(
                                        "store",
                                        DeletionIndex.COMPLETE,
                                        Octets.wrap(new byte[1]))));
        assertEquals(0, directory.findDeletions(alias).size(), "it scans no more");
        index.fill(directory, () -> {});
        assertEquals(1, directory.findDeletions(alias).size());

        assertEquals(List.of(entry.account()), index.accountsIn(Optional.empty()).toList());
        directory.forgetDeletion(entry.account());
        assertEquals(0, index.accountsIn(Optional.empty()).count());
        assertEquals(0, entry.names().stream().flatMap(index::accounts).count());
    }
}
