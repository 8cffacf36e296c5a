package io.culver.search.query;

import io.culver.search.index.IndexFields;
import io.culver.search.index.Triples;
import java.io.IOException;
import java.util.Optional;
import org.apache.lucene.codecs.StoredFieldsReader;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.QueryTimeout;
import org.apache.lucene.index.StoredFieldVisitor;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BytesRef;

/** Messages whose stored body contains a text: reads the body of each candidate. */
final class BodyScan extends ScanQuery {
    private final OctetSearch needle;
    private final Triples triples;

    BodyScan(String text, QueryTimeout timeout) {
        super(timeout);
        this.needle = new OctetSearch(new BytesRef(text));
        this.triples = new Triples(text);
    }

    @Override
    Optional<Documents> documents(LeafReaderContext segment) throws IOException {
        // The reader for merges keeps the chunk that it decompressed last, which neighbours share.
        // For a large one, such as that of a piece, it allocates ten times the size.
        StoredFieldsReader shared = ((CodecReader) segment.reader()).getFieldsReader();
        StoredFieldsReader fields = shared.getMergeInstance();
        DocIdSetIterator all = DocIdSetIterator.all(segment.reader().maxDoc());
        PostingsEnum pieces = segment.reader().postings(IndexFields.ANY_PIECE, PostingsEnum.NONE);
        if (pieces == null) {
            return Optional.of(new Documents(all, () -> isIn(fields, all.docID())));
        }
        var ofPieces = new PieceSearch(segment, shared.clone());
        Test test =
                () -> {
                    int at = all.docID();
                    boolean isPiece =
                            (pieces.docID() < at ? pieces.advance(at) : pieces.docID()) == at;
                    return isPiece ? ofPieces.matches(at) : isIn(fields, at);
                };
        return Optional.of(new Documents(all, test));
    }

    private boolean isIn(StoredFieldsReader fields, int document) throws IOException {
        var search = new BodySearch();
        fields.document(document, search);
        return search.isFound;
    }

    /**
     * Reads no further pieces of a message that has matched: they follow each other, and have the
     * same id.
     */
    private final class PieceSearch {
        private final NumericDocValues ids;
        private final BinaryDocValues filters;
        private final StoredFieldsReader fields;
        private long matched;

        PieceSearch(LeafReaderContext segment, StoredFieldsReader fields) throws IOException {
            this.ids = DocValues.getNumeric(segment.reader(), IndexFields.EMAIL_ID);
            this.filters = DocValues.getBinary(segment.reader(), IndexFields.TRIPLES);
            this.fields = fields;
        }

        boolean matches(int piece) throws IOException {
            long email = ids.advanceExact(piece) ? ids.longValue() : 0;
            if (email != matched && mayMatch(piece) && isIn(fields, piece)) {
                matched = email;
            }
            return email == matched;
        }

        private boolean mayMatch(int piece) throws IOException {
            return !filters.advanceExact(piece) || triples.mayBeIn(filters.binaryValue());
        }
    }

    @Override
    public String toString(String field) {
        return IndexFields.BODY + ":*…*";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BodyScan that && needle.equals(that.needle);
    }

    @Override
    public int hashCode() {
        return needle.hashCode();
    }

    private final class BodySearch extends StoredFieldVisitor {
        private boolean isFound;

        @Override
        public Status needsField(FieldInfo field) {
            return field.name.equals(IndexFields.BODY) ? Status.YES : Status.NO;
        }

        /** No match spans two texts of the body: {@link IndexFields#END} is in no needle. */
        @Override
        public void binaryField(FieldInfo field, byte[] body) {
            isFound = needle.accepts(body, 0, body.length);
        }
    }
}
