package io.culver.search.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.UnicodeUtil;

/**
 * The terms of one field of a message, in UTF-8 one after the other. Lucene counts those that
 * repeat. A field for each term would take most of the indexing time.
 */
final class TermList {
    /** For fields whose terms have frequencies, which scores need. */
    static final FieldType COUNTED = type(IndexOptions.DOCS_AND_FREQS, false);

    /** For fields whose terms only select messages. */
    static final FieldType PRESENT = type(IndexOptions.DOCS, true);

    /** Each term is preceded by its length in two octets, as Lucene's terms are shorter. */
    private static final int LENGTH = 2;

    /** Blocks double up to this size, and are never copied. */
    private static final int BLOCK_MAX = 1 << 16;

    private final List<BytesRef> full = new ArrayList<>();
    private byte[] octets = new byte[1 << 8];
    private int end;

    /** Absent if the list takes any number of terms. */
    private final Optional<TermBudget> budget;

    /** A list that takes all terms. */
    TermList() {
        this.budget = Optional.empty();
    }

    /** A list that drops the terms beyond a budget. */
    TermList(TermBudget budget) {
        this.budget = Optional.of(budget);
    }

    private static FieldType type(IndexOptions options, boolean omitNorms) {
        var type = new FieldType();
        type.setTokenized(true);
        type.setIndexOptions(options);
        type.setOmitNorms(omitNorms);
        type.freeze();
        return type;
    }

    /** Whether it drops all further terms. */
    boolean isFull() {
        return budget.isPresent() && budget.get().isSpent();
    }

    void add(String term) {
        add(term, 0, term.length());
    }

    void add(CharSequence text, int from, int to) {
        if (isFull()) {
            return;
        }
        makeRoom(UnicodeUtil.maxUTF8Length(to - from));
        int start = end + LENGTH;
        endTerm(UnicodeUtil.UTF16toUTF8(text, from, to - from, octets, start) - start);
    }

    /** As {@link #add(CharSequence, int, int)}, and faster for ASCII, which most terms are. */
    void add(String text, int from, int to) {
        makeRoom(to - from);
        int start = end + LENGTH - from;
        int all = 0;
        for (int i = from; i < to; i++) {
            char c = text.charAt(i);
            all |= c;
            octets[start + i] = (byte) c;
        }
        if (all < 0x80) {
            endTerm(to - from);
        } else {
            add((CharSequence) text, from, to);
        }
    }

    void add(BytesRef term) {
        makeRoom(term.length);
        System.arraycopy(term.bytes, term.offset, octets, end + LENGTH, term.length);
        endTerm(term.length);
    }

    private void makeRoom(int length) {
        if (end + LENGTH + length > octets.length) {
            endBlock();
            octets = new byte[Math.max(LENGTH + length, Math.min(2 * octets.length, BLOCK_MAX))];
        }
    }

    private void endBlock() {
        if (end > 0) {
            full.add(new BytesRef(octets, 0, end));
            end = 0;
        }
    }

    private void endTerm(int length) {
        if (budget.isPresent() && !budget.get().take(octets, end + LENGTH, length)) {
            return;
        }
        octets[end] = (byte) (length >>> Byte.SIZE);
        octets[end + 1] = (byte) length;
        end += LENGTH + length;
    }

    /** Returns the Lucene field. No terms may be added later. */
    Field field(String name, FieldType type) {
        endBlock();
        return new Field(name, new Tokens(full), type);
    }

    /** Passes the terms to Lucene. */
    private static final class Tokens extends TokenStream {
        private final BytesTermAttribute term = addAttribute(BytesTermAttribute.class);
        private final BytesRef next = new BytesRef();
        private final List<BytesRef> blocks;
        private int block;
        private int at;

        Tokens(List<BytesRef> blocks) {
            this.blocks = blocks;
        }

        @Override
        public void reset() {
            block = 0;
            at = 0;
        }

        @Override
        public boolean incrementToken() {
            if (block == blocks.size()) {
                return false;
            }
            next.bytes = blocks.get(block).bytes;
            next.length = (next.bytes[at] & 0xFF) << Byte.SIZE | (next.bytes[at + 1] & 0xFF);
            next.offset = at + LENGTH;
            at = next.offset + next.length;
            if (at == blocks.get(block).length) {
                block++;
                at = 0;
            }
            term.setBytesRef(next); // the other attributes are never set
            return true;
        }
    }
}
