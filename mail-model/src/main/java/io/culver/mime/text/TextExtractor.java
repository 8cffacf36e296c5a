package io.culver.mime.text;

import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.mime.MessageText;
import io.culver.mime.MimeLimits;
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
import java.util.List;

/** Extracts the searchable text of a message. RFC 9051 §6.4.4 */
public final class TextExtractor implements MessageText.Sink {
    private final List<MailText.Field> header = new ArrayList<>();
    private final List<String> partHeader = new ArrayList<>();
    private final List<String> body = new ArrayList<>();
    private final char[] block = new char[8192];
    private int charsLeft = MimeLimits.SEARCHED_CHARS_MAX;
    private boolean isInBody;

    private TextExtractor() {}

    /**
     * Extracts the text. No content makes this fail.
     *
     * @param message its octets; parts without text may be missing
     * @param attached the texts of its attached documents
     * @param skipped see {@link MailText}
     */
    public static MailText extract(
            EmailId email,
            MessageMeta meta,
            InputStream message,
            List<String> attached,
            int skipped) {
        return extract(email, meta, message, attached, skipped, TextUse.SEARCH);
    }

    /** The text in which a legal hold finds each substring. */
    public static MailText asEvidence(EmailId email, MessageMeta meta, InputStream message) {
        return extract(email, meta, message, List.of(), 0, TextUse.EVIDENCE);
    }

    private static MailText extract(
            EmailId email,
            MessageMeta meta,
            InputStream message,
            List<String> attached,
            int skipped,
            TextUse use) {
        var extractor = new TextExtractor();
        try {
            MessageText.read(meta.structure(), message, use, extractor);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // memory has no I/O errors
        }
        extractor.header.addAll(EnvelopeAddresses.missing(meta.envelope(), extractor.header));
        extractor.addPartHeaders(meta.structure());
        extractor.body.addAll(attached);
        return new MailText(email, extractor.header, extractor.partHeader, extractor.body, skipped);
    }

    /** The first header is the message's own; headers of embedded messages belong to the body. */
    @Override
    public void header(HeaderBlock block) {
        for (HeaderField field : block.fields()) {
            String text = field.text();
            if (isInBody) {
                addToBody(field.name() + ": " + text);
            } else {
                header.add(new MailText.Field(field.name(), text));
            }
        }
        isInBody = true;
    }

    @Override
    public void text(Reader text) throws IOException {
        var read = new StringBuilder();
        int count = 0;
        while (count >= 0 && read.length() < charsLeft) {
            read.append(block, 0, Math.min(count, charsLeft - read.length()));
            count = text.read(block);
        }
        addToBody(read.toString());
    }

    @Override
    public void fileName(String name) {
        addToBody(name);
    }

    private void addToBody(String text) {
        String cut = text.substring(0, Math.min(text.length(), charsLeft));
        charsLeft -= cut.length();
        if (!cut.isEmpty()) {
            body.add(cut);
        }
    }

    private void addPartHeaders(BodyPart message) {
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
