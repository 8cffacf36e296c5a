package io.culver.search.index;

import io.culver.mime.CaseFolding;
import io.culver.mime.text.MailText;
import io.culver.model.EmailId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field.Store;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefBuilder;
import org.apache.lucene.util.UnicodeUtil;

/**
 * Builds the Lucene document of a message. The fields are described in {@link IndexFields}. Each
 * document has all fields with frequencies, even if empty: where some documents lack a field,
 * Lucene looks up the length of each text, which took a tenth of the indexing time.
 */
final class MailDocument {
    private final Document document;
    private final TermList lines = new TermList();
    private final TermList names = new TermList();
    private final BytesRefBuilder longHeader = new BytesRefBuilder();
    private final Map<String, TermList> headerWords = new TreeMap<>();

    private MailDocument(Document document) {
        this.document = document;
        var budget = new TermBudget();
        IndexFields.WORD_HEADERS.forEach(name -> headerWords.put(name, new TermList(budget)));
    }

    private static Document of(EmailId email) {
        var document = new Document();
        document.add(new NumericDocValuesField(IndexFields.EMAIL_ID, email.value()));
        document.add(new NumericDocValuesField(IndexFields.DECODER, IndexFields.DECODER_VERSION));
        return document;
    }

    /** What a piece has in common with the document of a message. */
    static Document ofPiece(EmailId email, List<String> folded) {
        Document document = of(email);
        addBody(folded, new TermList(), new TermList(), document);
        for (String name : IndexFields.WORD_HEADERS) {
            addWords(name, new TermList(), document);
        }
        return document;
    }

    static PreparedMail of(MailText mail) {
        var builder = new MailDocument(of(mail.email()));
        long id = mail.email().value();
        builder.document.add(new StringField(IndexFields.ID, IndexFields.id(id), Store.NO));
        mail.header().forEach(builder::addField);
        mail.partHeader().forEach(text -> builder.addNameless(CaseFolding.fold(text)));
        builder.document.add(builder.lines.field(IndexFields.HEADER, TermList.PRESENT));
        builder.document.add(builder.names.field(IndexFields.HEADER_NAME, TermList.PRESENT));
        if (builder.longHeader.length() > 0) {
            builder.document.add(
                    new BinaryDocValuesField(
                            IndexFields.LONG_HEADER, builder.longHeader.toBytesRef()));
        }
        List<Piece> pieces = builder.addBody(mail.body());
        builder.headerWords.forEach((name, words) -> addWords(name, words, builder.document));
        if (mail.skipped() != 0) {
            builder.document.add(new NumericDocValuesField(IndexFields.SKIPPED, mail.skipped()));
        }
        return new PreparedMail(
                mail.email(), builder.document, pieces, SkippedDocuments.isPassing(mail.skipped()));
    }

    private static void addWords(String name, TermList words, Document document) {
        document.add(words.field(IndexFields.headerWords(name).orElseThrow(), TermList.COUNTED));
    }

    private void addField(MailText.Field field) {
        String name = CaseFolding.fold(field.name());
        String value = CaseFolding.fold(field.value());
        String line = name + ": " + value;
        if (headerWords.containsKey(name)) {
            TextTerms.eachFuzzyTerm(value, headerWords.get(name)::add);
        }
        if (!MailText.isFieldName(name)) {
            addNameless(line);
            return;
        }
        names.add(name);
        addLine(new BytesRef(line));
    }

    private void addNameless(String text) {
        var line = new BytesRefBuilder();
        line.append(IndexFields.NAMELESS);
        line.append(new BytesRef(text));
        addLine(line.toBytesRef());
    }

    private void addLine(BytesRef line) {
        if (line.length <= IndexWriter.MAX_TERM_LENGTH) {
            lines.add(line);
        } else {
            longHeader.append(line);
            longHeader.append(IndexFields.END);
        }
    }

    /** Returns the body in pieces instead, if it has too many terms. */
    private List<Piece> addBody(List<String> texts) {
        var budget = new TermBudget();
        var body = new Document();
        List<String> folded = texts.stream().map(CaseFolding::fold).toList();
        addBody(folded, new TermList(budget), new TermList(budget), body);
        if (!budget.isSpent()) {
            body.forEach(document::add);
            return List.of();
        }
        addBody(List.of(), new TermList(), new TermList(), document);
        List<Piece> pieces = new ArrayList<>();
        var cutter = new PieceCutter(pieces::add);
        folded.forEach(cutter::addFolded);
        cutter.finish();
        return List.copyOf(pieces);
    }

    private static void addBody(
            List<String> folded, TermList terms, TermList pairs, Document document) {
        for (String text : folded) {
            TextTerms.add(text, terms, pairs);
        }
        document.add(terms.field(IndexFields.BODY_TERMS, TermList.COUNTED));
        document.add(pairs.field(IndexFields.BODY_PAIRS, TermList.PRESENT));
        if (!folded.isEmpty()) {
            document.add(new StoredField(IndexFields.BODY, joined(folded)));
        }
    }

    private static byte[] joined(List<String> texts) {
        int length = 0;
        for (String text : texts) {
            length += UnicodeUtil.calcUTF16toUTF8Length(text, 0, text.length()) + 1;
        }
        byte[] joined = new byte[length];
        int end = 0;
        for (String text : texts) {
            end = UnicodeUtil.UTF16toUTF8(text, 0, text.length(), joined, end);
            joined[end++] = IndexFields.END;
        }
        return joined;
    }
}
