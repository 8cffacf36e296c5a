package io.culver.search.index;

import io.culver.mime.Spellings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Finds the messages of an index that have to be indexed again: those that an earlier version
 * decoded, and those whose text is missing for a reason that may have passed. Of the messages that
 * 0.6 and 0.7 have indexed, only those are outdated that a {@link Review} has chosen.
 */
final class OutdatedMail {
    private OutdatedMail() {}

    static Roaring64NavigableMap in(DirectoryReader reader, LongPredicate isChosen)
            throws IOException {
        var outdated = new Roaring64NavigableMap();
        for (LeafReaderContext leaf : reader.leaves()) {
            add(leaf.reader(), isChosen, outdated);
        }
        return outdated;
    }

    /** Whether the last commit of a reader may have outdated messages. */
    static boolean mayBeIn(DirectoryReader reader, boolean isWhole) throws IOException {
        return !in(reader, _ -> !isWhole).isEmpty();
    }

    /** Whether any of the chosen messages still has the entry that an earlier version wrote. */
    static boolean hasEarlier(DirectoryReader reader, LongPredicate isChosen) throws IOException {
        for (LeafReaderContext leaf : reader.leaves()) {
            NumericDocValues ids = DocValues.getNumeric(leaf.reader(), IndexFields.EMAIL_ID);
            NumericDocValues versions = DocValues.getNumeric(leaf.reader(), IndexFields.DECODER);
            Bits live = leaf.reader().getLiveDocs();
            for (int at = ids.nextDoc(); at != DocIdSetIterator.NO_MORE_DOCS; at = ids.nextDoc()) {
                if (value(versions, at) < IndexFields.DECODER_VERSION
                        && (live == null || live.get(at))
                        && isChosen.test(ids.longValue())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static void add(
            LeafReader segment, LongPredicate isChosen, Roaring64NavigableMap outdated)
            throws IOException {
        NumericDocValues ids = DocValues.getNumeric(segment, IndexFields.EMAIL_ID);
        NumericDocValues versions = DocValues.getNumeric(segment, IndexFields.DECODER);
        NumericDocValues skipped = DocValues.getNumeric(segment, IndexFields.SKIPPED);
        Bits live = segment.getLiveDocs();
        for (int at = ids.nextDoc(); at != DocIdSetIterator.NO_MORE_DOCS; at = ids.nextDoc()) {
            long version = value(versions, at);
            boolean isOutdated =
                    version < IndexFields.DECODER_BEFORE_SPELLINGS
                            || (version < IndexFields.DECODER_VERSION
                                    && isChosen.test(ids.longValue()))
                            || SkippedDocuments.isPassing(value(skipped, at));
            if (isOutdated && (live == null || live.get(at))) {
                outdated.addLong(ids.longValue());
            }
        }
    }

    /**
     * The messages of 0.6 whose text {@link Spellings} may change. Reads only the dictionaries, as
     * a search for a part of a word does.
     */
    static Roaring64NavigableMap withOtherSpellings(DirectoryReader reader) throws IOException {
        var emails = new Roaring64NavigableMap();
        for (LeafReaderContext leaf : reader.leaves()) {
            LeafReader segment = leaf.reader();
            var documents = new FixedBitSet(segment.maxDoc());
            mark(
                    segment,
                    IndexFields.HEADER,
                    it -> holds(it, text -> !Spellings.fold(text).equals(text)),
                    documents);
            mark(segment, IndexFields.BODY_TERMS, it -> holds(it, Spellings::mayChange), documents);
            // The terms of these rare messages lack some of their text.
            mark(segment, IndexFields.UNLISTED, _ -> true, documents);
            documents.or(DocValues.getBinary(segment, IndexFields.LONG_HEADER));
            NumericDocValues ids = DocValues.getNumeric(segment, IndexFields.EMAIL_ID);
            NumericDocValues versions = DocValues.getNumeric(segment, IndexFields.DECODER);
            for (int at = ids.nextDoc(); at != DocIdSetIterator.NO_MORE_DOCS; at = ids.nextDoc()) {
                if (documents.get(at)
                        && value(versions, at) <= IndexFields.DECODER_BEFORE_SPELLINGS) {
                    emails.addLong(ids.longValue());
                }
            }
        }
        return emails;
    }

    private static void mark(
            LeafReader segment, String field, Predicate<BytesRef> isWanted, FixedBitSet documents)
            throws IOException {
        TermsEnum terms = Terms.getTerms(segment, field).iterator();
        for (BytesRef term = terms.next(); term != null; term = terms.next()) {
            if (isWanted.test(term)) {
                documents.or(terms.postings(null, PostingsEnum.NONE));
            }
        }
    }

    /** False for a term of ASCII, which is not even decoded. */
    private static boolean holds(BytesRef term, Predicate<String> condition) {
        for (int i = term.offset; i < term.offset + term.length; i++) {
            if (term.bytes[i] < 0) {
                return condition.test(
                        new String(term.bytes, term.offset, term.length, StandardCharsets.UTF_8));
            }
        }
        return false;
    }

    static long value(NumericDocValues values, int document) throws IOException {
        return values.advanceExact(document) ? values.longValue() : 0;
    }
}
