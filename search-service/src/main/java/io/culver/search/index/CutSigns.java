package io.culver.search.index;

import io.culver.search.extract.wire.SkipReason;
import java.io.IOException;
import java.util.Set;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.SmallFloat;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * What an index shows of the messages that versions up to 0.7 have indexed. These cut long text,
 * and mostly did not record it.
 *
 * @param earlier all these messages
 * @param before07 those among them that 0.6 or an earlier version has indexed
 * @param cut those that are marked as incomplete
 * @param withMuchText those with so much text that it may have reached a limit
 */
public record CutSigns(
        Roaring64NavigableMap earlier,
        Roaring64NavigableMap before07,
        Roaring64NavigableMap cut,
        Roaring64NavigableMap withMuchText) {
    /** An eighth of the limit for a document, as folding has dropped the padding of its tables. */
    private static final int MUCH_OCTETS = 128 << 10;

    /** So much text has at least as many terms. Only such bodies are read. */
    private static final int MUCH_TERMS = MUCH_OCTETS / 128;

    /** The limits that were lower, and crashes, which were not retried. */
    private static final Set<SkipReason> PASSED =
            Set.of(SkipReason.MESSAGE, SkipReason.EXPANSION, SkipReason.CRASH, SkipReason.ANSWER);

    public static CutSigns in(IndexReader reader) throws IOException {
        var signs =
                new CutSigns(
                        new Roaring64NavigableMap(),
                        new Roaring64NavigableMap(),
                        new Roaring64NavigableMap(),
                        new Roaring64NavigableMap());
        for (LeafReaderContext leaf : reader.leaves()) {
            signs.add(leaf.reader());
        }
        return signs;
    }

    private void add(LeafReader segment) throws IOException {
        NumericDocValues ids = DocValues.getNumeric(segment, IndexFields.EMAIL_ID);
        NumericDocValues versions = DocValues.getNumeric(segment, IndexFields.DECODER);
        NumericDocValues skipped = DocValues.getNumeric(segment, IndexFields.SKIPPED);
        NumericDocValues lengths = segment.getNormValues(IndexFields.BODY_TERMS);
        StoredFields bodies = segment.storedFields();
        Bits unlisted = unlisted(segment);
        Bits live = segment.getLiveDocs();
        for (int at = ids.nextDoc(); at != DocIdSetIterator.NO_MORE_DOCS; at = ids.nextDoc()) {
            long version = OutdatedMail.value(versions, at);
            if (version >= IndexFields.DECODER_VERSION || (live != null && !live.get(at))) {
                continue;
            }
            earlier.addLong(ids.longValue());
            if (version <= IndexFields.DECODER_BEFORE_SPELLINGS) {
                before07.addLong(ids.longValue());
            }
            var documents = new SkippedDocuments(OutdatedMail.value(skipped, at));
            if (unlisted.get(at) || documents.reasons().stream().anyMatch(PASSED::contains)) {
                cut.addLong(ids.longValue());
            } else if (lengths != null && hasManyTerms(lengths, at) && isLong(bodies, at)) {
                withMuchText.addLong(ids.longValue());
            }
        }
    }

    private static boolean hasManyTerms(NumericDocValues lengths, int document) throws IOException {
        return SmallFloat.byte4ToInt((byte) OutdatedMail.value(lengths, document)) >= MUCH_TERMS;
    }

    private static boolean isLong(StoredFields bodies, int document) throws IOException {
        BytesRef body = bodies.document(document).getBinaryValue(IndexFields.BODY);
        return body != null && body.length >= MUCH_OCTETS;
    }

    private static Bits unlisted(LeafReader segment) throws IOException {
        var documents = new FixedBitSet(segment.maxDoc());
        PostingsEnum marked =
                segment.postings(
                        new Term(IndexFields.UNLISTED, IndexFields.BODY), PostingsEnum.NONE);
        if (marked != null) {
            documents.or(marked);
        }
        return documents;
    }
}
