package io.culver.search.index;

import io.culver.model.EmailId;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;

/**
 * The attached documents of one message that are missing in the index or cut short.
 *
 * @param count the number of documents
 * @param reasons empty for messages that early versions indexed
 * @param retries how often they were read again after a worker had crashed
 */
public record SkippedDocuments(int count, Set<SkipReason> reasons, int retries) {
    public static final SkippedDocuments NONE = new SkippedDocuments(0, Set.of());

    /** The bits of the count in {@link #toNumber}; above them is a bit for each reason. */
    private static final int COUNT_BITS = 16;

    /** The position of the retries, above the reasons. Version 0.7 ignores them. */
    private static final int RETRIES_SHIFT = 28;

    public SkippedDocuments {
        reasons = Set.copyOf(reasons);
    }

    /** Documents that were not retried. */
    public SkippedDocuments(int count, Set<SkipReason> reasons) {
        this(count, reasons, 0);
    }

    /** Decodes {@link #toNumber}. */
    public SkippedDocuments(long number) {
        this(
                (int) number & ((1 << COUNT_BITS) - 1),
                reasons(number >>> COUNT_BITS),
                (int) (number >>> RETRIES_SHIFT));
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
        if (number == 0) {
            return false;
        }
        var skipped = new SkippedDocuments(number);
        return skipped.reasons.contains(SkipReason.START)
                || skipped.reasons.contains(SkipReason.DAMAGED)
                || (skipped.retries < SearchLimits.CRASH_RETRIES
                        && skipped.reasons.stream().anyMatch(SkipReason::isCrash));
    }

    /** Reads the skipped documents of all messages of an index. */
    static Map<EmailId, SkippedDocuments> in(DirectoryReader reader) throws IOException {
        Map<EmailId, SkippedDocuments> all = new HashMap<>();
        for (LeafReaderContext leaf : reader.leaves()) {
            NumericDocValues numbers = DocValues.getNumeric(leaf.reader(), IndexFields.SKIPPED);
            NumericDocValues ids = DocValues.getNumeric(leaf.reader(), IndexFields.EMAIL_ID);
            Bits live = leaf.reader().getLiveDocs();
            while (numbers.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                if (live == null || live.get(numbers.docID())) {
                    all.put(
                            new EmailId(OutdatedMail.value(ids, numbers.docID())),
                            new SkippedDocuments(numbers.longValue()));
                }
            }
        }
        return all;
    }

    /**
     * Encodes the count and the reasons as a number for the index; 0 if no document was skipped.
     */
    public int toNumber() {
        int bits = 0;
        for (SkipReason reason : reasons) {
            bits |= 1 << reason.bit();
        }
        return retries << RETRIES_SHIFT | bits << COUNT_BITS | count;
    }
}
