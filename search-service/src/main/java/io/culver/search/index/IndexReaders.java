package io.culver.search.index;

import io.culver.model.EmailId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.QueryTimeout;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.Collector;
import org.apache.lucene.search.CollectorManager;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.Bits;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** Looks up messages with a reader of an index. */
final class IndexReaders {
    private IndexReaders() {}

    /** The messages among these that the reader lacks. */
    static List<EmailId> missing(IndexReader reader, Collection<EmailId> emails)
            throws IOException {
        List<EmailId> missing = new ArrayList<>();
        for (EmailId email : emails) {
            if (reader.docFreq(new Term(IndexFields.ID, IndexFields.id(email.value()))) == 0) {
                missing.add(email);
            }
        }
        return missing;
    }

    /** The messages that the reader has, without deleted ones. */
    static Roaring64NavigableMap emails(IndexReader reader) throws IOException {
        var emails = new Roaring64NavigableMap();
        for (LeafReaderContext leaf : reader.leaves()) {
            NumericDocValues ids = DocValues.getNumeric(leaf.reader(), IndexFields.EMAIL_ID);
            Bits live = leaf.reader().getLiveDocs();
            while (ids.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                if (live == null || live.get(ids.docID())) {
                    emails.addLong(ids.longValue());
                }
            }
        }
        return emails;
    }

    /** The number of these messages. */
    static int messages(IndexReader reader) throws IOException {
        return reader.numDocs()
                - new IndexSearcher(reader).count(new TermQuery(IndexFields.ANY_PIECE));
    }

    /**
     * Runs a query.
     *
     * @param helpers search further segments in parallel while they are free
     * @throws CancelledException if the timeout fires first
     */
    static <C extends Collector, T> T search(
            IndexReader reader,
            Query query,
            CollectorManager<C, T> collectors,
            Executor helpers,
            QueryTimeout timeout)
            throws IOException {
        var searcher = new SegmentSearcher(reader, helpers);
        // Queries of a mailbox hardly ever repeat.
        searcher.setQueryCache(null);
        searcher.setTimeout(timeout);
        T found = searcher.search(query, collectors);
        if (searcher.timedOut()) {
            throw new CancelledException();
        }
        return found;
    }

    /**
     * Searches each segment as a task of its own: Lucene would search several small ones in one
     * task, which takes too long.
     */
    private static final class SegmentSearcher extends IndexSearcher {
        SegmentSearcher(IndexReader reader, Executor helpers) {
            super(reader, helpers);
        }

        @Override
        protected LeafSlice[] slices(List<LeafReaderContext> leaves) {
            return slices(leaves, 1, 1, false);
        }
    }
}
