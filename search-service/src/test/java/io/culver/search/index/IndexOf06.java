package io.culver.search.index;

import io.culver.mime.CaseFolding;
import io.culver.model.AccountId;
import io.culver.model.EntryId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.FSDirectory;

/**
 * Writes bodies into an index as version 0.6 does: without {@link Spellings}, and without the mark
 * of a {@link Review}.
 */
public final class IndexOf06 {
    private IndexOf06() {}

    public static void add(
            Path root, AccountId account, Map<Integer, String> bodies, EntryId newest)
            throws IOException {
        try (var files = FSDirectory.open(root.resolve(account.toString()));
                var writer =
                        new IndexWriter(files, new IndexWriterConfig().setCodec(MailCodec.get()))) {
            for (Map.Entry<Integer, String> body : bodies.entrySet()) {
                writer.addDocument(document(body.getKey(), CaseFolding.foldCase(body.getValue())));
            }
            String seq = Long.toString(newest.seq().value());
            writer.setLiveCommitData(
                    Map.of(
                                    "format",
                                    "8",
                                    "account",
                                    account.toString(),
                                    "indexed_seq",
                                    seq,
                                    "newest_seq",
                                    seq,
                                    "newest_hash",
                                    newest.hash().toString())
                            .entrySet());
        }
    }

    private static Document document(long email, String folded) {
        var terms = new TermList(new TermBudget());
        var pairs = new TermList(new TermBudget());
        TextTerms.add(folded, terms, pairs);
        byte[] text = (folded + " ").getBytes(StandardCharsets.UTF_8);
        text[text.length - 1] = IndexFields.END;
        var document = new Document();
        document.add(new StringField(IndexFields.ID, IndexFields.id(email), Field.Store.NO));
        document.add(new NumericDocValuesField(IndexFields.EMAIL_ID, email));
        document.add(new NumericDocValuesField(IndexFields.DECODER, 2));
        document.add(terms.field(IndexFields.BODY_TERMS, TermList.COUNTED));
        document.add(pairs.field(IndexFields.BODY_PAIRS, TermList.PRESENT));
        document.add(new StoredField(IndexFields.BODY, text));
        return document;
    }
}
