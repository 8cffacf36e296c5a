package io.culver.search.index;

import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.EntryId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.FSDirectory;

/**
 * Adds messages to an index as version 0.7 does: its commit keeps no mark that it does not know.
 */
public final class IndexOf07 {
    private IndexOf07() {}

    /**
     * Adds messages.
     *
     * @param mails as far as that version has read them
     */
    public static void add(Path root, AccountId account, List<MailText> mails, EntryId newest)
            throws IOException {
        try (var files = FSDirectory.open(root.resolve(account.toString()));
                var writer =
                        new IndexWriter(files, new IndexWriterConfig().setCodec(MailCodec.get()))) {
            for (MailText mail : mails) {
                Document document = PreparedMail.of(mail).document();
                document.removeField(IndexFields.DECODER);
                document.add(new NumericDocValuesField(IndexFields.DECODER, 3));
                writer.addDocument(document);
            }
            String seq = Long.toString(newest.seq().value());
            writer.setLiveCommitData(
                    Map.of(
                                    "format",
                                    "10",
                                    "reviewed",
                                    "true",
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
}
