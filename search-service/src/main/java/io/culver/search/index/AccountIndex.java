package io.culver.search.index;

import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.ModSeq;
import io.culver.search.limits.SearchLimits;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.KeepOnlyLastCommitDeletionPolicy;
import org.apache.lucene.index.QueryTimeout;
import org.apache.lucene.index.ReaderManager;
import org.apache.lucene.index.SnapshotDeletionPolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.search.Collector;
import org.apache.lucene.search.CollectorManager;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.BytesRef;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * The open Lucene index of one account. Thread-safe; searches run while one thread adds messages.
 * Added messages are found after {@link #setIndexedSeq}, and survive a crash of the process after
 * {@link #commit}.
 */
public final class AccountIndex implements Closeable {
    /**
     * The largest segment that merging creates. Segments are the parts of a Lucene index, each
     * searched by one thread. A segment of this size has about 35,000 messages; searching it takes
     * tens of milliseconds.
     */
    private static final DataSize SEGMENT_MAX = DataSize.ofMebibytes(64);

    /**
     * The number of segments that cost as many file handles as another open index. A small account
     * has no more segments than this, one with a million messages about forty.
     */
    private static final int SEGMENTS_PER_WEIGHT = 8;

    /** With more segments, the thread that adds messages merges, too. Few accounts have as many. */
    private static final int MANY_SEGMENTS = 32;

    /** The heap of the readers of one segment, and as much for the writer. */
    private static final DataSize SEGMENT_HEAP = DataSize.ofKibibytes(128);

    private final IndexWriter writer;
    private final ReaderManager readers;
    private final SharedMerges.Scheduler merges;
    private final SnapshotDeletionPolicy commits;
    private final CommitStamp opened;
    private final Review review;
    private final int commitEvery;

    /** Lucene's count of changes at the opening, which makes the names of new pieces unique. */
    private final long version;

    /** How many messages were added in pieces since then. */
    private final AtomicInteger readings = new AtomicInteger();

    private volatile ModSeq indexedSeq;
    private volatile Optional<EntryId> newest;
    private volatile ModSeq purged;
    private volatile int segments;

    /** The heap of added messages that were not flushed when the last run ended. */
    private volatile long buffered;

    private volatile boolean mayBeOutdated;

    /** Counts the calls of {@link #setIndexedSeq}. */
    private volatile int runs;

    /** The value of {@link #runs} whose messages the reader has. */
    private volatile int readable;

    private final AtomicInteger uncommitted = new AtomicInteger();
    private final AtomicReference<RecentMail> recent = new AtomicReference<>(RecentMail.NONE);

    private AccountIndex(
            IndexWriter writer,
            SharedMerges.Scheduler merges,
            SnapshotDeletionPolicy commits,
            CommitStamp opened,
            int commitEvery)
            throws IOException {
        this.commits = commits;
        this.writer = writer;
        this.merges = merges;
        DirectoryReader reader = DirectoryReader.open(writer);
        this.segments = reader.leaves().size();
        this.mayBeOutdated = hasOutdated(reader, opened.isWhole());
        this.review = new Review(opened.isWhole() || !mayBeOutdated, !opened.isReviewed());
        this.version = reader.getVersion();
        this.readers = new ReaderManager(reader);
        this.opened = opened;
        this.commitEvery = commitEvery;
        this.indexedSeq = opened.indexedSeq();
        this.newest = opened.newest();
        this.purged = opened.purged();
    }

    private static boolean hasOutdated(DirectoryReader reader, boolean isWhole) throws IOException {
        try {
            return OutdatedMail.mayBeIn(reader, isWhole);
        } catch (IOException | RuntimeException e) {
            reader.close();
            throw e;
        }
    }

    /**
     * Opens the index of a directory, which nobody else may use until the index is closed.
     *
     * @param stamp the stamp of the last commit, as {@link IndexDirectory#verify} returned it
     */
    static AccountIndex open(
            IndexDirectory directory,
            CommitStamp stamp,
            IndexSettings settings,
            SharedMerges.Scheduler merges)
            throws IOException {
        var commits = new SnapshotDeletionPolicy(new KeepOnlyLastCommitDeletionPolicy());
        var segments = new TieredMergePolicy();
        segments.setForceMergeDeletesPctAllowed(0);
        segments.setMaxMergedSegmentMB(SEGMENT_MAX.octets() / 1048576.0);
        var config =
                new IndexWriterConfig()
                        .setCodec(MailCodec.get())
                        .setMergePolicy(new FittingMerges(segments, settings::room))
                        .setRAMBufferSizeMB(settings.ramBuffer().octets() / 1048576.0)
                        .setMergeScheduler(merges)
                        // By default a query waits for merges of new segments, up to half a second.
                        .setMaxFullFlushMergeWaitMillis(0)
                        .setIndexDeletionPolicy(commits)
                        .setCommitOnClose(false);
        var writer = new IndexWriter(directory.files(), config);
        try {
            return new AccountIndex(writer, merges, commits, stamp, settings.commitEvery());
        } catch (IOException | RuntimeException | Error e) {
            writer.rollback();
            throw e;
        }
    }

    /** The last change of the account's log that the index contains. */
    public ModSeq indexedSeq() {
        return indexedSeq;
    }

    /**
     * The newest entry of the account's log whose messages the index may contain. It is after
     * {@link #indexedSeq} if indexing was interrupted. Absent if unknown.
     */
    public Optional<EntryId> newest() {
        return newest;
    }

    /**
     * Sets the newest entry whose messages may be added from now on. Waits for a running commit,
     * which must not contain them.
     */
    public synchronized void setNewest(Optional<EntryId> entry) {
        if (!entry.equals(newest)) {
            newest = entry;
            uncommitted.incrementAndGet();
        }
    }

    /** The same, unless the index knows a later entry. */
    public synchronized void advanceNewest(EntryId entry) {
        if (newest.filter(it -> it.seq().isAfter(entry.seq())).isEmpty()) {
            setNewest(Optional.of(entry));
        }
    }

    /**
     * The messages after {@link #indexedSeq} that were read for queries. To be called before {@link
     * #search}, which finds those that are indexed meanwhile.
     */
    public RecentMail recent() {
        return recent.get();
    }

    /** The last change that the index contains together with the recent messages. */
    public ModSeq reached() {
        ModSeq read = recent().upTo();
        ModSeq indexed = indexedSeq;
        return read.isAfter(indexed) ? read : indexed;
    }

    /** Replaces the recent messages, unless these or the index are newer. */
    public void setRecent(RecentMail next) {
        recent.updateAndGet(it -> it.upTo().isAfter(next.upTo()) ? it : next);
        dropIndexed();
    }

    private void dropIndexed() {
        recent.updateAndGet(it -> it.upTo().isAfter(indexedSeq) ? it : RecentMail.NONE);
    }

    /**
     * The messages among these that the index does not contain. May include some that were added
     * since the last search.
     */
    public List<EmailId> missing(Collection<EmailId> emails) throws IOException {
        DirectoryReader reader = readers.acquire();
        try {
            return IndexReaders.missing(reader, emails);
        } finally {
            readers.release(reader);
        }
    }

    /**
     * Adds messages, and replaces those that the index already contains. Slows down if segments are
     * written faster than they are merged.
     */
    public void add(Collection<PreparedMail> mails) throws IOException {
        for (PreparedMail mail : mails) {
            if (!mail.pieces().isEmpty()) {
                pieces(mail.email()).replaceWith(mail.pieces());
            }
            writer.updateDocument(
                    new Term(IndexFields.ID, IndexFields.id(mail.email().value())),
                    mail.document());
            if (mail.isOutdated()) {
                mayBeOutdated = true;
            }
        }
        if (segments > MANY_SEGMENTS) {
            writer.maybeMerge(); // requests a merge again, in case the previous ones were lost
        }
        merges.catchUp(segments > MANY_SEGMENTS);
        if (uncommitted.addAndGet(mails.size()) >= commitEvery) {
            commit();
        }
    }

    /**
     * Begins to add a message in pieces. Waits for a running commit, which may have the format
     * without them.
     */
    public synchronized PieceWriter pieces(EmailId email) {
        return new PieceWriter(writer, email, version + "." + readings.incrementAndGet());
    }

    public Review review() {
        return review;
    }

    /** Whether {@link #outdated} may find messages. */
    boolean mayBeOutdated() {
        return mayBeOutdated;
    }

    /**
     * The messages that have to be indexed again. From now on, searches see those that were
     * replaced.
     */
    public Roaring64NavigableMap outdated() throws IOException {
        mayBeOutdated = false; // first, as another thread may be adding one
        boolean wasOver = review.isOver();
        Roaring64NavigableMap outdated = read(review::outdated);
        if (!wasOver && review.isOver() && opened.isReviewed()) {
            uncommitted.incrementAndGet(); // so that no later search has to wait for a review
        }
        if (!outdated.isEmpty() || !review.isOver()) {
            mayBeOutdated = true;
        }
        return outdated;
    }

    /** Deletes these messages. */
    public void delete(Collection<EmailId> emails) throws IOException {
        for (EmailId email : emails) {
            BytesRef id = IndexFields.id(email.value());
            writer.deleteDocuments(
                    new Term(IndexFields.ID, id), new Term(IndexFields.PIECE_OF, id));
            uncommitted.incrementAndGet();
        }
    }

    /** Deletes all messages except these. */
    public void retain(Roaring64NavigableMap emails) throws IOException {
        delete(
                emails().stream()
                        .filter(it -> !emails.contains(it))
                        .mapToObj(EmailId::new)
                        .toList());
    }

    /** All added messages that are not deleted. */
    public Roaring64NavigableMap emails() throws IOException {
        return read(IndexReaders::emails);
    }

    /** Whether segments still have the text of deleted or replaced messages. */
    public boolean hasDeletions() throws IOException {
        return read(DirectoryReader::hasDeletions);
    }

    /**
     * Begins to rewrite those segments, except the ones that are being merged. Commits first, which
     * frees the disk of those that are done.
     */
    public void mergeDeletions() throws IOException {
        commit();
        writer.forceMergeDeletes(false);
    }

    /** Records that no segment has text of the mail that the account has lost up to a change. */
    public synchronized void setPurged(ModSeq lost) throws IOException {
        commit(); // deletes the old files, which a crash must not leave beside the new stamp
        purged = lost;
        commit();
    }

    /** Returns a reader of all added messages, which the caller has to release. */
    private DirectoryReader refreshed() throws IOException {
        readers.maybeRefreshBlocking();
        DirectoryReader reader = readers.acquire();
        segments = reader.leaves().size();
        return reader;
    }

    /**
     * Returns a reader of the messages up to {@link #indexedSeq}, which the caller has to release.
     * Queries find later ones in the {@link #recent} messages: opening a reader of messages that
     * are being added takes longer than most queries.
     */
    private DirectoryReader indexed() throws IOException {
        int wanted = runs;
        if (readable >= wanted) {
            return readers.acquire();
        }
        DirectoryReader reader = refreshed();
        readable = wanted;
        return reader;
    }

    /**
     * Sets the last change that the index contains. Flushes a large buffer, because many indexes
     * are open and few of them grow.
     */
    public synchronized void setIndexedSeq(ModSeq seq) throws IOException {
        if (writer.ramBytesUsed() > SearchLimits.IDLE_WRITER.octets()) {
            writer.flush();
        }
        int run = runs + 1;
        if (!recent().equals(RecentMail.NONE)) { // the next query comes soon, and need not wait
            readers.release(refreshed());
            readable = run;
        }
        runs = run;
        buffered = writer.ramBytesUsed();
        if (!seq.equals(indexedSeq)) {
            indexedSeq = seq;
            uncommitted.incrementAndGet();
            dropIndexed();
        }
    }

    /** The number of changes since the last commit, which a crash would lose. */
    public int uncommitted() {
        return uncommitted.get();
    }

    public synchronized void commit() throws IOException {
        uncommitted.set(0);
        writer.setLiveCommitData(
                opened.at(readings.get() > 0, indexedSeq, newest, purged, review.isOver())
                        .toUserData());
        writer.commit();
        buffered = 0;
    }

    /** Commits any changes, and returns the files of the last commit. */
    public synchronized IndexSnapshot snapshot() throws IOException {
        ModSeq seq = indexedSeq;
        if (uncommitted.get() > 0 || writer.hasUncommittedChanges()) {
            commit();
        }
        return new IndexSnapshot(seq, commits, writer);
    }

    /**
     * Returns the email ids of all matching messages.
     *
     * @param helpers search further segments in parallel while they are free
     * @throws CancelledException if the timeout fires first
     */
    public Roaring64NavigableMap search(Query query, Executor helpers, QueryTimeout timeout)
            throws IOException {
        return search(query, new EmailIdCollector.Collectors(), helpers, timeout);
    }

    /**
     * Returns the matching messages with their scores.
     *
     * @throws CancelledException if the timeout fires first
     */
    public Ranking rank(Query query, Executor helpers, QueryTimeout timeout) throws IOException {
        return search(query, new ScoreCollector.Collectors(), helpers, timeout);
    }

    private <C extends Collector, T> T search(
            Query query, CollectorManager<C, T> collectors, Executor helpers, QueryTimeout timeout)
            throws IOException {
        return readSearched(it -> IndexReaders.search(it, query, collectors, helpers, timeout));
    }

    /** Runs a function on the reader that searches use. */
    public <T> T readSearched(ReaderFunction<T> function) throws IOException {
        DirectoryReader reader = indexed();
        try {
            return function.apply(reader);
        } finally {
            readers.release(reader);
        }
    }

    /** Runs a function on a reader of all added messages. */
    public <T> T read(ReaderFunction<T> function) throws IOException {
        DirectoryReader reader = refreshed();
        try {
            return function.apply(reader);
        } finally {
            readers.release(reader);
        }
    }

    /** Computes something from an index. */
    public interface ReaderFunction<T> {
        T apply(DirectoryReader reader) throws IOException;
    }

    /** The number of messages. */
    public int messages() throws IOException {
        return readings.get() > 0 || opened.format().equals(IndexFields.FORMAT_WITH_PIECES)
                ? read(IndexReaders::messages)
                : writer.getDocStats().numDocs;
    }

    /** How many average indexes take as many file handles as this one. */
    int weight() {
        return 1 + segments / SEGMENTS_PER_WEIGHT;
    }

    /** The octets of heap that the index keeps while it is not in use: an estimate. */
    long heap() {
        return (1 + segments) * SEGMENT_HEAP.octets() + buffered + recent.get().heap();
    }

    /** Whether the index can be used: a writer closes itself after a failure. */
    boolean isOpen() {
        return writer.isOpen();
    }

    /** Commits added messages and finished merges, and closes. */
    @Override
    public void close() throws IOException {
        try {
            if (writer.isOpen() && (uncommitted.get() > 0 || hasMerged())) {
                commit();
            }
        } finally {
            rollback();
        }
    }

    private boolean hasMerged() {
        return writer.getDocStats().numDocs > 0 && writer.hasUncommittedChanges();
    }

    /** Closes without a commit. */
    void rollback() throws IOException {
        try (Closeable _ = writer::rollback) {
            readers.close();
        }
    }
}
