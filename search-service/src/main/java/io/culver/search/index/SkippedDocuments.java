package io.culver.search.index;

import io.culver.model.EmailId;
import io.culver.search.extract.wire.SkipReason;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;

/**
 * The attached documents of one message that are missing in the index or cut short.
 *
 * @param count the number of documents
 * @param reasons empty for messages that early versions indexed
 */
public record SkippedDocuments(int count, Set<SkipReason> reasons) {
    public static final SkippedDocuments NONE = new SkippedDocuments(0, Set.of());

    /** The bits of the count in {@link #toNumber}; above them is a bit for each reason. */
    private static final int COUNT_BITS = 16;

    public SkippedDocuments {
        reasons = Set.copyOf(reasons);
    }

    /** Decodes {@link #toNumber}. */
    public SkippedDocuments(long number) {
        this((int) number & ((1 << COUNT_BITS) - 1), reasons(number >>> COUNT_BITS));
    }

    private static Set<SkipReason> reasons(long bits) {
        Set<SkipReason> reasons = EnumSet.noneOf(SkipReason.class);
        for (SkipReason reason : SkipReason.values()) {
            if ((bits >>> reason.bit() & 1) == 1) {
                reasons.add(reason);
            }
        }
        return reasons;
    }

    /** Whether a value of {@link #toNumber} has a reason that may pass: a fault of the server. */
    public static boolean isPassing(long number) {
        long passing = 1L << SkipReason.START.bit() | 1L << SkipReason.DAMAGED.bit();
        return (number >>> COUNT_BITS & passing) != 0;
    }

    /** Whether a value of {@link #toNumber} has a document for which no worker was available. */
    public static boolean awaitWorker(long number) {
        return (number >>> COUNT_BITS >>> SkipReason.START.bit() & 1) == 1;
    }

    /** Reads the skipped documents of all messages of an index. */
    public static Map<EmailId, SkippedDocuments> in(IndexReader reader) throws IOException {
        return in(reader, _ -> true);
    }

    private static Map<EmailId, SkippedDocuments> in(IndexReader reader, LongPredicate isWanted)
            throws IOException {
        Map<EmailId, SkippedDocuments> all = new HashMap<>();
        for (LeafReaderContext leaf : reader.leaves()) {
            NumericDocValues numbers = DocValues.getNumeric(leaf.reader(), IndexFields.SKIPPED);
            Bits live = leaf.reader().getLiveDocs();
            while (numbers.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                if (isWanted.test(numbers.longValue())
                        && (live == null || live.get(numbers.docID()))) {
                    NumericDocValues ids =
                            DocValues.getNumeric(leaf.reader(), IndexFields.EMAIL_ID);
                    all.put(
                            new EmailId(OutdatedMail.value(ids, numbers.docID())),
                            new SkippedDocuments(numbers.longValue()));
                }
            }
        }
        return all;
    }

    /** The messages with a document that waits for a worker. Until then, no body is searched. */
    public static Set<EmailId> awaitingWorker(IndexReader reader) throws IOException {
        return in(reader, SkippedDocuments::awaitWorker).keySet();
    }

    /**
     * Encodes the count and the reasons as a number for the index; 0 if no document was skipped.
     */
    public int toNumber() {
        int bits = 0;
        for (SkipReason reason : reasons) {
            bits |= 1 << reason.bit();
        }
        return bits << COUNT_BITS | count;
    }
}
