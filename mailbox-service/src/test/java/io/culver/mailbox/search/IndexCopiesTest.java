package io.culver.mailbox.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.ingest.FileChunks;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.IndexCopy;
import io.culver.model.IndexFile;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.SearchCriteria;
import io.culver.testkit.ManualClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Copies of search indexes are replaced atomically, and blobs that no copy or upload uses are
 * deleted.
 */
class IndexCopiesTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final int SIZE = 3 * MailboxLimits.CHUNK_OCTETS + 7;

    private final Store store = MemoryStore.open();
    private final Blobs blobs = new Blobs(store.blobs());
    private final ManualClock clock = new ManualClock();
    private Duration delay = Duration.ZERO;
    private final IndexCopies copies =
            new IndexCopies(
                    store.indexManifests(),
                    new IndexFiles(
                            new FileChunks(blobs, Executors.newVirtualThreadPerTaskExecutor()),
                            Optional.empty()),
                    _ -> {},
                    clock,
                    new SecureRandom());

    @Test
    void returnsTheInstalledCopy() {
        IndexFile file = install(Optional.empty(), "a", 1);
        IndexCopies.Found found = copies.find(ANNE);
        assertEquals(List.of(file), found.copy().orElseThrow().files());
        assertEquals(new ModSeq(7), found.copy().orElseThrow().indexedSeq());
        assertEquals(octets(1), read(file));
    }

    @Test
    void deletesFilesThatTheNextCopyDoesNotUse() {
        IndexFile first = install(Optional.empty(), "a", 1);
        IndexFile second = install(copies.find(ANNE).version(), "b", 2);
        assertEquals(Set.of(second.blob()), blobs.held());
        assertEquals(
                MailError.NO_SUCH_MESSAGE,
                assertThrows(MailException.class, () -> read(first)).error());
        assertEquals(octets(2), read(second));
    }

    @Test
    void keepsFilesThatTheNextCopyUses() {
        IndexFile first = install(Optional.empty(), "a", 1);
        IndexCopies.Plan plan = plan(copies.find(ANNE).version());
        IndexFile second = write("b", plan, 2);
        assertTrue(copies.install(ANNE, plan.version(), copy(first, second)).isPresent());
        assertEquals(Set.of(first.blob(), second.blob()), blobs.held());
        assertEquals(octets(1), read(first));
    }

    @Test
    void refusesAnOutdatedVersion() {
        IndexCopies.Plan one = plan(Optional.empty());
        assertEquals(
                Optional.empty(), copies.plan(ANNE, Optional.empty(), List.of(new DataSize(SIZE))));
        IndexCopies.Plan other = plan(copies.find(ANNE).version());
        IndexFile late = write("a", one, 1);
        assertEquals(Optional.empty(), copies.install(ANNE, one.version(), copy(late)));
        IndexFile installed = write("b", other, 2);
        assertTrue(copies.install(ANNE, other.version(), copy(installed)).isPresent());
        assertEquals(List.of(installed), copies.find(ANNE).copy().orElseThrow().files());
    }

    @Test
    void deletesFilesThatWereNeverInstalled() {
        IndexFile abandoned = write("a", plan(Optional.empty()), 1);
        clock.advance(MailboxLimits.INDEX_UPLOAD.dividedBy(2));
        IndexFile newer = write("b", plan(copies.find(ANNE).version()), 2);
        assertEquals(Set.of(abandoned.blob(), newer.blob()), blobs.held());
        clock.advance(MailboxLimits.INDEX_UPLOAD.dividedBy(2).plusSeconds(1));
        IndexFile file = install(copies.find(ANNE).version(), "c", 3);
        assertEquals(Set.of(newer.blob(), file.blob()), blobs.held());
    }

    @Test
    void refusesFilesThatWereNotPlanned() {
        IndexCopies.Plan plan = plan(Optional.empty());
        var stranger =
                new IndexFile("a", new DataSize(SIZE), Octets.EMPTY, new BlobId(UUID.randomUUID()));
        assertEquals(
                MailError.INVALID,
                assertThrows(
                                MailException.class,
                                () -> copies.install(ANNE, plan.version(), copy(stranger)))
                        .error());
    }

    @Test
    void dropsAllFilesExceptThoseBeingWritten() {
        install(Optional.empty(), "a", 1);
        IndexFile underWay = write("b", plan(copies.find(ANNE).version()), 2);
        copies.drop(ANNE, Optional.of(UUID.randomUUID()));
        assertTrue(copies.find(ANNE).copy().isPresent());
        copies.drop(ANNE, copies.find(ANNE).version());
        assertEquals(Optional.empty(), copies.find(ANNE).copy());
        assertEquals(Set.of(underWay.blob()), blobs.held());
        clock.advance(MailboxLimits.INDEX_UPLOAD.plusSeconds(1));
        copies.forget(ANNE);
        assertEquals(Set.of(), blobs.held());
        assertEquals(Optional.empty(), store.indexManifests().find(ANNE));
    }

    @Test
    void replacesADamagedManifest() {
        install(Optional.empty(), "a", 1);
        IndexManifest sound = store.indexManifests().find(ANNE).orElseThrow();
        byte[] damaged = sound.octets().toArray();
        damaged[damaged.length / 2] ^= 1;
        var next = new IndexManifest(UUID.randomUUID(), Octets.wrap(damaged));
        assertTrue(store.indexManifests().swap(ANNE, Optional.of(sound.version()), next));
        assertEquals(Optional.empty(), copies.find(ANNE).copy());
        IndexFile file = install(copies.find(ANNE).version(), "b", 2);
        assertEquals(List.of(file), copies.find(ANNE).copy().orElseThrow().files());
    }

    @Test
    void ignoresTheManifestOfAnotherAccount() {
        install(Optional.empty(), "a", 1);
        var bob = new AccountId(new UUID(0, 2));
        IndexManifest manifest = store.indexManifests().find(ANNE).orElseThrow();
        assertTrue(store.indexManifests().swap(bob, Optional.empty(), manifest));
        assertEquals(Optional.empty(), copies.find(bob).copy());
    }

    @Test
    void refusesMalformedPieces() {
        BlobId blob = plan(Optional.empty()).blobs().getFirst();
        byte[] tooLarge = new byte[MailboxLimits.INDEX_PIECE + 1];
        for (long offset : new long[] {-1, 1, MailboxLimits.CHUNK_OCTETS + 1L}) {
            assertThrows(MailException.class, () -> copies.write(ANNE, blob, offset, octets(1)));
        }
        assertThrows(MailException.class, () -> copies.write(ANNE, blob, 0, Octets.wrap(tooLarge)));
        assertEquals(Set.of(), blobs.held());
    }

    @Test
    void refusesTooManyFiles() {
        List<DataSize> sizes = Collections.nCopies(MailboxLimits.INDEX_FILES + 1, new DataSize(1));
        assertEquals(
                MailError.LIMIT,
                assertThrows(MailException.class, () -> copies.plan(ANNE, Optional.empty(), sizes))
                        .error());
        List<DataSize> most = sizes.subList(1, sizes.size());
        assertTrue(copies.plan(ANNE, Optional.empty(), most).isPresent());
    }

    /** Records the requests to purge, and does nothing. */
    private record IdleSearch(List<AccountId> requests) implements TextSearch {
        @Override
        public TextSearch.Answer query(
                AccountId account,
                List<SearchCriteria> criteria,
                ModSeq minSeq,
                Duration patience,
                Supplier<Optional<TextSearch.Answer>> scan) {
            throw new MailException(MailError.UNAVAILABLE, "away");
        }

        @Override
        public void advance(AccountId account, ModSeq seq) {}

        @Override
        public void purge(AccountId account) {
            requests.add(account);
        }
    }

    /** Returns whether the search node was asked. */
    private boolean sweepRound(ModSeq lost) {
        var search = new IdleSearch(new ArrayList<>());
        new CopyPurges(copies, Optional.empty(), search, _ -> delay, clock)
                .advance(ANNE, lost, false);
        clock.advance(RetentionLimits.SWEEP_STEP.multipliedBy(DirectorySlice.COUNT));
        return !search.requests().isEmpty();
    }

    @Test
    void lossesAreGatheredAndTheCopysDeadlineFollows() {
        delay = Duration.ofDays(13);
        installPurged();
        var purges =
                new CopyPurges(
                        copies,
                        Optional.empty(),
                        new IdleSearch(new ArrayList<>()),
                        _ -> delay,
                        clock);
        Instant end = clock.instant().plus(delay);
        var lost = new ModSeq(9);
        while (clock.instant().isBefore(end)) {
            assertEquals(new ModSeq(5), purges.dueLoss(ANNE, lost));
            assertFalse(sweepRound(lost));
            installPurged();
            lost = lost.next();
        }

        assertEquals(lost, purges.dueLoss(ANNE, lost));
        assertTrue(sweepRound(lost));
        assertTrue(sweepRound(lost));
        assertFalse(sweepRound(lost));
        assertEquals(Optional.empty(), copies.find(ANNE).copy());
        assertEquals(lost, purges.dueLoss(ANNE, lost), "an index without a copy does not wait");
    }

    @Test
    void aShorterDelayAsksForThePurgeBeforeItDeletesTheCopy() {
        delay = Duration.ofDays(13);
        installPurged();
        assertFalse(sweepRound(new ModSeq(9)));
        clock.advance(Duration.ofDays(5));
        delay = Duration.ZERO;

        assertTrue(sweepRound(new ModSeq(9)));
        assertTrue(copies.find(ANNE).copy().isPresent());
    }

    @Test
    void anAccountThatKeepsNoPastIsPurgedAtOnce() {
        var wait = new PurgeDelay(Duration.ofDays(14), store.retentions());
        assertEquals(Duration.ofDays(13), wait.of(ANNE));
        store.retentions()
                .put(
                        ANNE,
                        new RetentionSetting(
                                Optional.of(Duration.ZERO), clock.instant(), clock.instant()));
        assertEquals(Duration.ZERO, wait.of(ANNE));
    }

    @Test
    void theThirdRoundDeletesACopyThatNoSearchNodeHasPurged() {
        var lost = new ModSeq(9);
        install(Optional.empty(), "a", 1);
        assertTrue(sweepRound(lost));
        IndexFile ofEarlierVersion = install(copies.find(ANNE).version(), "b", 2);
        assertTrue(sweepRound(lost));
        assertEquals(Set.of(ofEarlierVersion.blob()), blobs.held());
        assertFalse(sweepRound(lost));
        assertEquals(Set.of(), blobs.held());
        assertEquals(Optional.empty(), copies.find(ANNE).copy());
    }

    @Test
    void aPurgedCopyStaysAndAFailedUploadGoes() {
        var lost = new ModSeq(9);
        install(Optional.empty(), "a", 1);
        var _ = write("failed", plan(copies.find(ANNE).version()), 2);
        assertTrue(sweepRound(lost));
        IndexCopies.Plan plan = plan(copies.find(ANNE).version());
        IndexFile purged = write("b", plan, 3);
        assertTrue(
                copies.install(
                                ANNE,
                                plan.version(),
                                new IndexCopy("f", lost, List.of(purged), lost))
                        .isPresent());
        assertFalse(sweepRound(lost));
        assertFalse(sweepRound(lost));
        assertEquals(Set.of(purged.blob()), blobs.held());

        IndexCopies.Found settled = copies.find(ANNE);
        assertFalse(sweepRound(lost));
        assertEquals(settled, copies.find(ANNE), "no further write");
        assertTrue(sweepRound(lost.next()));
        assertEquals(settled.copy(), copies.find(ANNE).copy(), "the next loss has its own time");
    }

    private IndexFile install(Optional<UUID> version, String name, int seed) {
        IndexCopies.Plan plan = plan(version);
        IndexFile file = write(name, plan, seed);
        assertTrue(copies.install(ANNE, plan.version(), copy(file)).isPresent());
        return file;
    }

    private IndexCopies.Plan plan(Optional<UUID> version) {
        return copies.plan(ANNE, version, List.of(new DataSize(SIZE))).orElseThrow();
    }

    private IndexFile write(String name, IndexCopies.Plan plan, int seed) {
        BlobId blob = plan.blobs().getFirst();
        copies.write(ANNE, blob, 0, octets(seed));
        return new IndexFile(name, new DataSize(SIZE), Octets.wrap(new byte[] {(byte) seed}), blob);
    }

    private static IndexCopy copy(IndexFile... files) {
        return new IndexCopy("f", new ModSeq(7), List.of(files), ModSeq.ZERO);
    }

    private Octets read(IndexFile file) {
        var out = new ByteArrayOutputStream();
        copies.read(
                ANNE,
                file.blob(),
                file.size(),
                piece -> {
                    try {
                        piece.writeTo(out);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
        return Octets.wrap(out.toByteArray());
    }

    private static Octets octets(int seed) {
        byte[] octets = new byte[SIZE];
        new SplittableRandom(seed).nextBytes(octets);
        return Octets.wrap(octets);
    }

    /** Records the stored blobs. */
    private static final class Blobs extends BlobRows {
        private final BlobStore store;
        private final Set<BlobId> ids;

        Blobs(BlobStore store, Set<BlobId> ids) {
            this.store = store;
            this.ids = ids;
        }

        Blobs(BlobStore store) {
            this(store, ConcurrentHashMap.newKeySet());
        }

        Set<BlobId> held() {
            return Set.copyOf(ids);
        }

        @Override
        public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
            ids.add(blob);
            store.putUnencrypted(blob, chunk, octets);
        }

        @Override
        public Octets getUnencrypted(BlobId blob, int chunk) {
            return store.getUnencrypted(blob, chunk);
        }

        @Override
        public void delete(BlobId blob, int chunks) {
            assertEquals(Math.ceilDiv(SIZE, MailboxLimits.CHUNK_OCTETS), chunks);
            ids.remove(blob);
            store.delete(blob, chunks);
        }
    }

    private void installPurged() {
        UUID version =
                copies.plan(ANNE, copies.find(ANNE).version(), List.of()).orElseThrow().version();
        assertTrue(
                copies.install(
                                ANNE,
                                version,
                                new IndexCopy("1", new ModSeq(7), List.of(), new ModSeq(5)))
                        .isPresent());
    }

    @Test
    void theFirstPurgeOfAnIndexDoesNotWait() {
        delay = Duration.ofDays(13);
        install(Optional.empty(), "a", 1);
        assertTrue(sweepRound(new ModSeq(9)));
    }
}
