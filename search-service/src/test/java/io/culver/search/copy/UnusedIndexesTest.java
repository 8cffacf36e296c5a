package io.culver.search.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.IndexCopy;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.index.IndexSettings;
import io.culver.search.index.OpenIndexes;
import io.culver.search.ingest.MemoryFeed;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deletion of indexes whose accounts have moved to another node. */
class UnusedIndexesTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final SearchCriteria GREEN = new SearchCriteria.Body("green");
    private static final Duration SOON = SearchLimits.UNUSED_INDEX.dividedBy(2);
    private static final Duration LATE = SearchLimits.UNUSED_INDEX.plusHours(1);

    @TempDir private Path folder;
    private final MemoryFeed feed = new MemoryFeed();
    private final HookedCopies copies = new HookedCopies();

    @Test
    void isDeletedAfterDaysAndDownloadedWhenNeeded() throws IOException {
        ModSeq seq = index();
        sweep(SOON);
        assertTrue(exists());
        sweep(LATE);
        assertFalse(exists());
        try (var node = new SearchNode(folder, feed, copies)) {
            assertEquals(List.of(1L), node.find(ANNE, GREEN, seq));
            assertEquals(1, node.fetched());
        }
    }

    @Test
    void staysWhileItIsNewerThanItsCopy() throws IOException {
        index();
        IndexCopy old = copies.copy(ANNE);
        index();
        IndexCopy all = copies.copy(ANNE);
        copies.set(ANNE, old);
        sweep(LATE);
        assertTrue(exists());
        copies.set(ANNE, new IndexCopy("0", all.indexedSeq(), all.files(), ModSeq.ZERO));
        sweep(LATE);
        assertTrue(exists());
        copies.set(ANNE, all);
        sweep(LATE);
        assertFalse(exists());
    }

    @Test
    void staysIfItWasSearched() throws IOException {
        index();
        try (var indexes = indexes(SOON)) {
            use(indexes);
            assertTrue(exists());
        }
        sweep(LATE);
        assertTrue(exists());
        sweep(SOON.plus(LATE));
        assertFalse(exists());
    }

    @Test
    void onlyASearchCountsAsUse() throws IOException {
        index();
        Files.setLastModifiedTime(folder.resolve(ANNE.toString()), FileTime.from(Instant.EPOCH));
        index();
        sweep(SOON);
        assertTrue(exists());

        try (var indexes = indexes(SOON);
                var lease = indexes.borrow(ANNE)) {
            lease.index().setPurged(new ModSeq(1));
        }

        sweep(LATE);
        assertFalse(exists());
    }

    @Test
    void staysWhileItIsOpen() throws IOException {
        index();
        try (var indexes = indexes(LATE);
                var _ = indexes.borrow(ANNE)) {
            sweep(indexes, LATE);
            assertTrue(exists());
        }
    }

    @Test
    void staysIfItIsUsedDuringTheCheck() throws IOException {
        index();
        try (var indexes = indexes(LATE)) {
            copies.onFind = () -> use(indexes);
            sweep(indexes, LATE);
            assertTrue(exists());
        }
    }

    private static void use(OpenIndexes indexes) {
        try (var lease = indexes.borrow(ANNE)) {
            lease.noteSearch();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void isDeletedEvenIfAnotherOneCannotBeRead() throws IOException {
        index();
        Path unreadable = Files.createDirectory(folder.resolve(new UUID(0, 2).toString()));
        Path file = Path.of("segments_1");
        Files.createSymbolicLink(unreadable.resolve(file), file); // to itself
        Files.setLastModifiedTime(unreadable, FileTime.from(Instant.EPOCH));
        sweep(LATE);
        assertFalse(exists());
        assertTrue(Files.exists(unreadable));
    }

    /** Indexes a message on a node that uploads the copy when it stops. */
    private ModSeq index() {
        ModSeq seq = feed.append(ANNE, "Subject: tea\r\n\r\ngreen");
        try (var node = new SearchNode(folder, feed, copies)) {
            assertFalse(node.find(ANNE, GREEN, seq).isEmpty());
        }
        return seq;
    }

    private void sweep(Duration later) {
        try (var indexes = indexes(later)) {
            sweep(indexes, later);
        }
    }

    private void sweep(OpenIndexes indexes, Duration later) {
        new UnusedIndexes(indexes, copies, clock(later)).sweep();
    }

    private OpenIndexes indexes(Duration later) {
        return new OpenIndexes(IndexSettings.of(folder), clock(later));
    }

    private static Clock clock(Duration later) {
        return Clock.offset(Clock.systemUTC(), later);
    }

    private boolean exists() {
        return Files.exists(folder.resolve(ANNE.toString()));
    }

    /** Runs an action when a copy is looked up. */
    private static final class HookedCopies extends MemoryCopies {
        private Runnable onFind = () -> {};

        @Override
        public synchronized Found find(AccountId account) {
            onFind.run();
            return super.find(account);
        }
    }
}
