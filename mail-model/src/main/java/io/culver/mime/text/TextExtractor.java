package io.culver.mime.text;

import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.mime.MessageText;
import io.culver.mime.TextUse;
import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.RawText;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Extracts the searchable text of a message. RFC 9051 §6.4.4 */
public final class TextExtractor implements MessageText.Sink {
    private final List<MailText.Field> header = new ArrayList<>();
    private final List<String> partHeader = new ArrayList<>();
    private final BodyBudget body = new BodyBudget();
    private final Iterator<String> longHtml;
    private BodyBudget.Rank rank = BodyBudget.Rank.BODY;
    private boolean isLongHtml;
    private final char[] block = new char[8192];
    private boolean isInBody;

    private TextExtractor(List<String> longHtml) {
        this.longHtml = longHtml.iterator();
    }

    /**
     * Extracts the text. No content makes this fail.
     *
     * @param message its octets; parts without text may be missing
     * @param longHtml what {@link LongHtml} has read, if these parts are missing
     * @param attached the texts of its attached documents
     * @param skipped see {@link MailText}
     */
    public static MailText extract(
            EmailId email,
            MessageMeta meta,
            InputStream message,
            List<String> longHtml,
            List<String> attached,
            int skipped) {
        return new TextExtractor(longHtml)
                .extract(email, meta, message, attached, skipped, TextUse.SEARCH);
    }

    /** The text in which a legal hold finds each substring. */
    public static MailText asEvidence(
            EmailId email, MessageMeta meta, InputStream message, List<String> longHtml) {
        return new TextExtractor(longHtml)
                .extract(email, meta, message, List.of(), 0, TextUse.EVIDENCE);
    }

    private MailText extract(
            EmailId email,
            MessageMeta meta,
            InputStream message,
            List<String> attached,
            int skipped,
            TextUse use) {
        try {
            MessageText.read(meta.structure(), message, use, this);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // memory has no I/O errors
        }
        header.addAll(EnvelopeAddresses.missing(meta.envelope(), header));
        addPartHeaders(meta.structure(), body.left(BodyBudget.Rank.FILE));
        return new MailText(
                email,
                header,
                partHeader,
                Stream.concat(body.texts(), attached.stream()).toList(),
                skipped);
    }

    @Override
    public void begin(BodyPart part) {
        rank = BodyBudget.Rank.of(part);
        isLongHtml = LongHtml.is(part);
    }

    /** The first header is the message's own; headers of embedded messages belong to the body. */
    @Override
    public void header(HeaderBlock block) {
        for (HeaderField field : block.fields()) {
            String text = field.text();
            if (isInBody) {
                body.add(BodyBudget.Rank.BODY, field.name() + ": " + text);
            } else {
                header.add(new MailText.Field(field.name(), text));
            }
        }
        isInBody = true;
    }

    @Override
    public void text(Reader text) throws IOException {
        if (isLongHtml && longHtml.hasNext()) {
            body.add(rank, longHtml.next());
            return;
        }
        int charsLeft = body.left(rank);
        var read = new StringBuilder();
        int count = 0;
        while (count >= 0 && read.length() < charsLeft) {
            read.append(block, 0, Math.min(count, charsLeft - read.length()));
            count = text.read(block);
        }
        body.add(rank, read.toString());
    }

    @Override
    public void fileName(String name) {
        body.add(BodyBudget.Rank.NAME, name);
    }

    private void addPartHeaders(BodyPart message, int chars) {
        int charsLeft = chars;
        Deque<BodyPart> next = new ArrayDeque<>();
        next.push(message);
        while (!next.isEmpty() && charsLeft > 0) {
            BodyPart part = next.pop();
            String text = partHeader(part.fields());
            String cut = text.substring(0, Math.min(text.length(), charsLeft));
            charsLeft -= cut.length();
            partHeader.add(cut);
            switch (part) {
                case BodyPart.Leaf _ -> {}
                case BodyPart.Multipart multipart -> multipart.parts().forEach(next::push);
                case BodyPart.Embedded embedded -> next.push(embedded.content());
            }
        }
    }

    private static String partHeader(BodyFields fields) {
        List<RawText> values = new ArrayList<>(List.of(fields.type(), fields.subtype()));
        fields.id().ifPresent(values::add);
        fields.description().ifPresent(values::add);
        fields.location().ifPresent(values::add);
        fields.parameters().forEach(parameter -> values.add(parameter.value()));
        fields.disposition()
                .ifPresent(it -> it.parameters().forEach(each -> values.add(each.value())));
        var text = new StringBuilder();
        for (RawText value : values) {
            text.append(decode(value)).append('\n');
        }
        return text.toString();
    }

    private static String decode(RawText value) {
        return new HeaderField("", value).text();
    }
}
