package io.culver.node.feature.bucket;

import static io.culver.node.feature.bucket.ModelMail.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.heartbeat.Heartbeat;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.Octets;
import io.culver.node.feature.backup.RestoredLabels;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.node.feature.bucket.domain.ObjectTimes;
import io.culver.node.feature.bucket.move.Collector;
import io.culver.node.feature.bucket.read.ObjectReaders;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.codec.SealingKeys;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A second store has the original's bucket, has erased the account, and waits for nothing. */
class RehearsalTest extends MovingNode {
    private static final Duration HOUR = Duration.ofHours(1);

    private final Store copied = MemoryStore.open();
    private final Heartbeat heartbeat = new Heartbeat(copied.accounts().registry(), clock);
    private List<String> objects = List.of();

    @BeforeEach
    void moveMail() {
        add(255, 100);
        pass(9);
        objects = parcels(first);
        assertEquals(1, objects.size());
        var noAccount = new AccountId(new UUID(0, 0));
        var installation = store.parcels().find(noAccount, -1).orElseThrow();
        assertTrue(copied.parcels().swap(noAccount, Optional.empty(), installation));
    }

    private ObjectEnvironment startCopy(Duration keep) {
        Duration none = Duration.ZERO;
        var config =
                new ObjectsConfig(
                        List.of(new FakeBucket("fake", first)),
                        SealingKeys.none(),
                        new ObjectTimes(none, none, none, none, keep, none, HOUR),
                        true,
                        true,
                        DataSize.ofMebibytes(64),
                        Optional.empty());
        return ObjectEnvironment.of(
                config,
                copied,
                clock,
                random,
                clock::advance,
                Runnable::run,
                new SimpleMeterRegistry());
    }

    private ObjectEnvironment adoptBackup(Duration keep) {
        new RestoredLabels(copied, clock.instant()).markAsCopy();
        ObjectEnvironment copy = startCopy(keep);
        Map<String, Octets> before = first.contents();
        assertDisplaced(copy);
        assertEquals(before, first.contents());
        copy.watch().adopt();
        return copy;
    }

    private ObjectEnvironment startWithShortKeepOfOriginal() {
        ObjectEnvironment copy = startCopy(Duration.ZERO);
        copy.records()
                .changeInstallation(
                        it -> it.withToken(it.tokens().getLast(), it.renewed(), Duration.ZERO));
        return copy;
    }

    private void collect(ObjectEnvironment copy) {
        var erased = new ModelMail();
        erased.heartbeat = Optional.of(heartbeat);
        copy.watch().check();
        new Collector(copy, erased).collectIfDue(ObjectName.hash(ACCOUNT), (_, _) -> {});
    }

    private void run(ObjectEnvironment copy, int days, Runnable original) {
        for (int day = 0; day < days; day++) {
            collect(copy);
            original.run();
            clock.advance(DAY);
        }
    }

    private static void assertDisplaced(ObjectEnvironment store) {
        assertEquals(
                BucketFault.COPY,
                assertThrows(BucketException.class, store.watch()::check).fault());
    }

    @Test
    void nothingIsDeletedWhileTheOriginalRuns() {
        ObjectEnvironment copy = adoptBackup(Duration.ZERO);

        run(copy, 100, () -> assertDisplaced(node));

        assertEquals(objects, parcels(first));
        assertReadable();
    }

    @Test
    void anOriginalThatWasStoppedTakesItsBucketBack() {
        ObjectEnvironment copy = adoptBackup(Duration.ZERO);
        run(copy, 34, () -> {});

        assertDisplaced(node);
        assertReadable();
        node.watch().adopt();

        assertDisplaced(copy);
        add(256, 100);
        pass(9);
        assertEquals(511, moved());
        assertReadable();
    }

    @Test
    void aSnapshotWithShorterTimesDeletesNothingEither() {
        run(startCopy(Duration.ZERO), 34, () -> {});

        assertEquals(objects, parcels(first));
    }

    @Test
    void aSnapshotWithTheSameTimesIsStoppedByTheOriginal() {
        ObjectEnvironment copy = startCopy(UsualTimes.OF_OBJECTS.keep());

        run(copy, 34, () -> {});
        run(copy, 100, () -> assertDisplaced(node));

        assertEquals(objects, parcels(first));
    }

    /** The original has the same short {@code keep}, so only the gap in the heartbeat is left. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSnapshotWithoutAnySignWaitsForAStoppedOriginal(boolean hasRecordedGap) {
        ObjectEnvironment copy = startWithShortKeepOfOriginal();
        heartbeat.renew();
        clock.advance(HOUR);
        Runnable beat = hasRecordedGap ? heartbeat::renew : () -> {};

        for (int day = 0; day < 35; day++) {
            beat.run();
            run(copy, 1, () -> {});
        }
        assertEquals(Optional.empty(), copy.watch().sharedUntil(copy.buckets().getFirst()));
        assertEquals(objects, parcels(first));

        // A store that is stopped each night still frees its room.
        beat.run();
        run(copy, 1, () -> {});
        assertEquals(List.of(), parcels(first));
    }

    @Test
    void aShortKeepHoldsInAStoreWithoutAGap() {
        ObjectEnvironment copy = startWithShortKeepOfOriginal();
        heartbeat.renew();

        collect(copy);
        collect(copy);

        assertEquals(List.of(), parcels(first));
    }

    @Test
    void aRealRestoreCollectsOnceTheFormerStoreHasLongBeenSilent() {
        run(adoptBackup(UsualTimes.OF_OBJECTS.keep()), 36, () -> {});

        assertEquals(List.of(), parcels(first));
    }

    @Test
    void indexFilesStayForAWeek() {
        var blob = new BlobId(new UUID(0xB0C4_E700L << Integer.SIZE, 1));
        String file = new ObjectName(ACCOUNT, blob.value(), 0).toString();
        first.place(Map.of(file, Octets.EMPTY));
        var files = new ObjectReaders(adoptBackup(Duration.ZERO), (_, _) -> {}).files();

        clock.advance(DAY.multipliedBy(7).minus(HOUR));
        assertFalse(files.deleteOthers(ACCOUNT, List::of));
        assertTrue(first.has(file));

        clock.advance(HOUR);
        assertTrue(files.deleteOthers(ACCOUNT, List::of));
        assertFalse(first.has(file));
    }
}
