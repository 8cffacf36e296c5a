package io.culver.search.index;

import io.culver.model.EmailId;
import java.io.IOException;
import java.util.List;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Field.Store;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.UnicodeUtil;

/**
 * Adds the pieces of one reading of a message. The message's own document follows them, so a
 * message that was interrupted still counts as missing. Pieces of an earlier reading serve searches
 * until this one is complete.
 */
public final class PieceWriter {
    private final IndexWriter writer;
    private final EmailId email;
    private final String reading;

    /**
     * @param reading unique in the index
     */
    PieceWriter(IndexWriter writer, EmailId email, String reading) {
        this.writer = writer;
        this.email = email;
        this.reading = reading;
    }

    public void add(Piece piece) throws IOException {
        var document = MailDocument.ofPiece(email, piece.texts());
        document.add(
                new StringField(IndexFields.PIECE_OF, IndexFields.id(email.value()), Store.NO));
        document.add(new StringField(IndexFields.PIECE, IndexFields.ANY_PIECE.text(), Store.NO));
        document.add(new StringField(IndexFields.PIECE, reading, Store.NO));
        document.add(new BinaryDocValuesField(IndexFields.TRIPLES, Triples.filter(piece.texts())));
        if (piece.repeated() > 0) {
            String text = piece.texts().getFirst();
            document.add(new StringField(IndexFields.PIECE, name(piece.number()), Store.NO));
            document.add(
                    new StoredField(
                            IndexFields.REPEATED,
                            UnicodeUtil.calcUTF16toUTF8Length(text, 0, piece.repeated())));
        }
        piece.next().ifPresent(it -> document.add(new StoredField(IndexFields.NEXT, name(it))));
        writer.addDocument(document);
    }

    /** Adds all pieces of the message. */
    void replaceWith(List<Piece> pieces) throws IOException {
        for (Piece piece : pieces) {
            add(piece);
        }
        deleteOthers();
    }

    private String name(int number) {
        return reading + "/" + number;
    }

    /** Deletes the pieces of the message that other readings have added. */
    public void deleteOthers() throws IOException {
        var ofMessage = new Term(IndexFields.PIECE_OF, IndexFields.id(email.value()));
        writer.deleteDocuments(
                new BooleanQuery.Builder()
                        .add(new TermQuery(ofMessage), Occur.FILTER)
                        .add(new TermQuery(new Term(IndexFields.PIECE, reading)), Occur.MUST_NOT)
                        .build());
    }

    /** Deletes what this reading has added. */
    public void discard() throws IOException {
        writer.deleteDocuments(new Term(IndexFields.PIECE, reading));
    }
}
