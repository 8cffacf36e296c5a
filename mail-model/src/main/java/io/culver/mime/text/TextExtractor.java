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
    /** Characters that are passed on at a time. */
    private static final int PART = 1 << 16;

    private final List<MailText.Field> header = new ArrayList<>();
    private final TextSink body;
    private final char[] block = new char[8192];
    private boolean isInBody;

    private TextExtractor(TextSink body) {
        this.body = body;
    }

    /**
     * Extracts the text of a message that fits the heap. No content makes this fail.
     *
     * @param message its octets; parts without text may be missing
     */
    public static MailText extract(
            EmailId email, MessageMeta meta, InputStream message, TextUse use) {
        var body = new HeldTexts(Long.MAX_VALUE);
        return extract(email, meta, message, use, body).with(body.texts(), 0);
    }

    /** The same for a message of any size: passes its body on, and returns only its headers. */
    public static MailText extract(
            EmailId email, MessageMeta meta, InputStream message, TextUse use, TextSink body) {
        var extractor = new TextExtractor(body);
        try {
            MessageText.read(meta.structure(), message, use, extractor);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // the streams of messages throw only unchecked ones
        }
        List<MailText.Field> header = extractor.header;
        header.addAll(EnvelopeAddresses.missing(meta.envelope(), header));
        return new MailText(email, header, partHeaders(meta.structure()), List.of());
    }

    /** The first header is the message's own; headers of embedded messages belong to the body. */
    @Override
    public void header(HeaderBlock block) {
        for (HeaderField field : block.fields()) {
            String text = field.text();
            if (isInBody) {
                body.add(field.name() + ": " + text);
            } else {
                header.add(new MailText.Field(field.name(), text));
            }
        }
        isInBody = true;
    }

    @Override
    public void text(Reader text) throws IOException {
        TextSink.Text out = body.open();
        var part = new StringBuilder();
        for (int count = 0; count >= 0 && !body.isFull(); count = text.read(block)) {
            if (part.append(block, 0, count).length() >= PART) {
                out.append(part.toString());
                part.setLength(0);
            }
        }
        out.append(part.toString());
        out.end();
    }

    @Override
    public void aside(String text) {
        body.add(text);
    }

    @Override
    public void fileName(String name) {
        body.add(name);
    }

    /** The structure has at most {@link MimeLimits#TEXTS_OCTETS_MAX} of them. */
    private static List<String> partHeaders(BodyPart message) {
        List<String> texts = new ArrayList<>();
        Deque<BodyPart> next = new ArrayDeque<>();
        next.push(message);
        while (!next.isEmpty()) {
            BodyPart part = next.pop();
            texts.add(partHeader(part.fields()));
            switch (part) {
                case BodyPart.Leaf _ -> {}
                case BodyPart.Multipart multipart -> multipart.parts().forEach(next::push);
                case BodyPart.Embedded embedded -> next.push(embedded.content());
            }
        }
        return texts;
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
