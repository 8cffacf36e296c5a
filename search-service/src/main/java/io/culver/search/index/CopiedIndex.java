package io.culver.search.index;

import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.ModSeq;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.QueryTimeout;
import org.apache.lucene.search.Collector;
import org.apache.lucene.search.CollectorManager;
import org.apache.lucene.search.Query;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;
import org.apache.lucene.util.IOUtils;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * An index whose files cannot be changed, with the messages that they lack in a second one on the
 * heap. For one thread.
 */
public final class CopiedIndex implements Closeable {
    private final DirectoryReader copy;
    private final CommitStamp stamp;
    private final IndexWriter added;

    private CopiedIndex(DirectoryReader copy, CommitStamp stamp, IndexWriter added) {
        this.copy = copy;
        this.stamp = stamp;
        this.added = added;
    }

    /**
     * Opens the index without reading all of it: the directory has to detect damage.
     *
     * @throws IOException also if the index belongs to another account or format
     */
    public static CopiedIndex open(Directory files, AccountId account) throws IOException {
        DirectoryReader copy = DirectoryReader.open(files);
        try {
            CommitStamp stamp =
                    CommitStamp.read(copy.getIndexCommit().getUserData(), account)
                            .orElseThrow(() ->
                                    new CorruptIndexException("another account or format", "copy"));
            var config =
                    new IndexWriterConfig()
                            .setCodec(MailCodec.get())
                            .setMergePolicy(NoMergePolicy.INSTANCE)
                            .setCommitOnClose(false);
            return new CopiedIndex(
                    copy, stamp, new IndexWriter(new ByteBuffersDirectory(), config));
        } catch (IOException | RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    /** The last change of the account's log that the files contain. */
    public ModSeq indexedSeq() {
        return stamp.indexedSeq();
    }

    /** The newest entry of the log whose messages the files may contain. Absent if unknown. */
    public Optional<EntryId> newest() {
        return stamp.newest();
    }

    /** The messages among these that the files lack. */
    public List<EmailId> missing(Collection<EmailId> emails) throws IOException {
        return IndexReaders.missing(copy, emails);
    }

    /** Whether the files have text of other messages than these, or of deleted ones. */
    public boolean hasOthersThan(Roaring64NavigableMap emails) throws IOException {
        return copy.hasDeletions()
                || !IndexReaders.emails(copy).stream().allMatch(emails::contains);
    }

    /** Adds a message that the files lack. */
    public void add(MailText mail) throws IOException {
        PreparedMail prepared = PreparedMail.of(mail);
        var pieces = new PieceWriter(added, mail.email(), "added." + mail.email().value());
        for (Piece piece : prepared.pieces()) {
            pieces.add(piece);
        }
        added.addDocument(prepared.document());
    }

    /** Whether the files lack a document for which no worker was available. */
    public boolean awaitsWorker() throws IOException {
        return !SkippedDocuments.awaitingWorker(copy).isEmpty();
    }

    /** Absent if the files are known to have no message that an earlier version has cut. */
    public Optional<CutSigns> cutSigns() throws IOException {
        return stamp.isWhole() ? Optional.empty() : Optional.of(CutSigns.in(copy));
    }

    /** Returns the email ids of all matching messages. */
    public Roaring64NavigableMap search(Query query, QueryTimeout timeout) throws IOException {
        return search(query, new EmailIdCollector.Collectors(), timeout);
    }

    /** Returns the matching messages with their scores. */
    public Ranking rank(Query query, QueryTimeout timeout) throws IOException {
        return search(query, new ScoreCollector.Collectors(), timeout);
    }

    private <C extends Collector, T> T search(
            Query query, CollectorManager<C, T> collectors, QueryTimeout timeout)
            throws IOException {
        try (DirectoryReader rest = DirectoryReader.open(added);
                var all = new MultiReader(new DirectoryReader[] {copy, rest}, false)) {
            return IndexReaders.search(all, query, collectors, Runnable::run, timeout);
        }
    }

    @Override
    public void close() throws IOException {
        IOUtils.close(added, copy);
    }
}
