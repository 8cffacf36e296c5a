package io.culver.search.query;

import io.culver.search.index.CancelledException;
import io.culver.search.index.IndexFields;
import java.io.IOException;
import java.util.Objects;
import org.apache.lucene.index.FilteredTermsEnum;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.QueryTimeout;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.MultiTermQuery;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.util.AttributeSource;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;
import org.jspecify.annotations.Nullable;

/**
 * Documents with a term that a {@link TermMatcher} accepts. Reads all terms of a field that begin
 * with a prefix. Lucene's own automata step through each octet, where {@link OctetSearch} compares
 * many at a time.
 */
final class TermScan extends MultiTermQuery {
    private final BytesRef prefix;
    private final TermMatcher matcher;
    private final QueryTimeout timeout;

    /**
     * The matcher accepts no term that begins with a character for private use, so these are
     * skipped.
     */
    private final boolean seeksWord;

    /**
     * @param prefix of the terms to read; {@code matcher} gets the rest of each
     */
    TermScan(String field, BytesRef prefix, TermMatcher matcher, QueryTimeout timeout) {
        this(field, prefix, matcher, timeout, false);
    }

    private TermScan(
            String field,
            BytesRef prefix,
            TermMatcher matcher,
            QueryTimeout timeout,
            boolean seeksWord) {
        super(field, CONSTANT_SCORE_REWRITE);
        this.seeksWord = seeksWord;
        this.prefix = prefix;
        this.matcher = matcher;
        this.timeout = timeout;
    }

    /**
     * Scans the words of bodies, but not the digests of links' tokens, which are many of the terms
     * of today's mail.
     */
    static TermScan ofWords(TermMatcher matcher, QueryTimeout timeout) {
        return new TermScan(IndexFields.BODY_TERMS, new BytesRef(), matcher, timeout, true);
    }

    @Override
    protected TermsEnum getTermsEnum(Terms terms, AttributeSource attributes) throws IOException {
        return new Matches(terms.iterator());
    }

    /**
     * Whether at most {@code most} documents match. A document counts once for each of its matching
     * terms.
     */
    boolean hasAtMost(int most, IndexReader reader) throws IOException {
        int documents = 0;
        for (LeafReaderContext leaf : reader.leaves()) {
            Terms all = leaf.reader().terms(getField());
            TermsEnum matches = all == null ? TermsEnum.EMPTY : new Matches(all.iterator());
            while (documents <= most && matches.next() != null) {
                documents += matches.docFreq();
            }
        }
        return documents <= most;
    }

    @Override
    public void visit(QueryVisitor visitor) {
        visitor.visitLeaf(this);
    }

    @Override
    public String toString(String field) {
        return getField() + ":" + prefix + matcher;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TermScan that
                && getField().equals(that.getField())
                && prefix.equals(that.prefix)
                && matcher.equals(that.matcher);
    }

    @Override
    public int hashCode() {
        return Objects.hash(getField(), prefix, matcher);
    }

    private final class Matches extends FilteredTermsEnum {
        private static final int TERMS_PER_CHECK = 1 << 12;

        /** The first octet of U+E000 to U+EFFF in UTF-8. */
        private static final byte PRIVATE_USE = (byte) 0xEE;

        private int seen;

        Matches(TermsEnum terms) {
            super(terms);
        }

        @Override
        protected BytesRef nextSeekTerm(@Nullable BytesRef current) {
            return current == null ? prefix : new BytesRef(new byte[] {PRIVATE_USE + 1});
        }

        @Override
        protected AcceptStatus accept(BytesRef term) {
            if (++seen % TERMS_PER_CHECK == 0 && timeout.shouldExit()) {
                throw new CancelledException();
            }
            if (seeksWord && term.length > 0 && term.bytes[term.offset] == PRIVATE_USE) {
                return AcceptStatus.NO_AND_SEEK;
            }
            if (prefix.length > 0 && !StringHelper.startsWith(term, prefix)) {
                return AcceptStatus.END;
            }
            boolean isMatch =
                    matcher.accepts(
                            term.bytes, term.offset + prefix.length, term.offset + term.length);
            return isMatch ? AcceptStatus.YES : AcceptStatus.NO;
        }
    }
}
