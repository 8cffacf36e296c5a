package io.culver.search.query;

import io.culver.search.index.IndexFields;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.QueryTimeout;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefBuilder;

/**
 * Pieces in which a text begins that may end in a later piece, as it is longer than their overlap.
 * Joins each candidate with the pieces after it.
 */
final class SpanningScan extends ScanQuery {
    private final IndexReader index;
    private final OctetSearch needle;
    private final int octets;

    SpanningScan(IndexReader index, BytesRef text, QueryTimeout timeout) {
        super(timeout);
        this.index = index;
        this.needle = new OctetSearch(text);
        this.octets = text.length;
    }

    @Override
    Optional<Documents> documents(LeafReaderContext segment) throws IOException {
        StoredFields pieces = segment.reader().storedFields();
        DocIdSetIterator all = DocIdSetIterator.all(segment.reader().maxDoc());
        return Optional.of(new Documents(all, () -> isMatch(pieces.document(all.docID()))));
    }

    private boolean isMatch(Document first) throws IOException {
        var joined = new BytesRefBuilder();
        append(first, 0, joined);
        int wanted = joined.length() + octets;
        Optional<Document> next = after(first);
        while (next.isPresent() && joined.length() < wanted) {
            IndexableField repeated = next.get().getField(IndexFields.REPEATED);
            append(next.get(), Objects.requireNonNull(repeated.numericValue()).intValue(), joined);
            next = after(next.get());
        }
        return needle.accepts(joined.bytes(), 0, joined.length());
    }

    /** Leaves out the last {@link IndexFields#END}. */
    private static void append(Document piece, int from, BytesRefBuilder joined) {
        BytesRef body = piece.getBinaryValue(IndexFields.BODY);
        joined.append(body.bytes, body.offset + from, body.length - from - 1);
    }

    private Optional<Document> after(Document piece) throws IOException {
        String name = piece.get(IndexFields.NEXT);
        if (name == null) {
            return Optional.empty();
        }
        for (LeafReaderContext leaf : index.leaves()) {
            PostingsEnum named =
                    leaf.reader().postings(new Term(IndexFields.PIECE, name), PostingsEnum.NONE);
            if (named != null) {
                return Optional.of(leaf.reader().storedFields().document(named.nextDoc()));
            }
        }
        return Optional.empty(); // the message is still being indexed
    }

    @Override
    public String toString(String field) {
        return IndexFields.NEXT + ":*…*";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SpanningScan that && needle.equals(that.needle);
    }

    @Override
    public int hashCode() {
        return needle.hashCode();
    }
}
