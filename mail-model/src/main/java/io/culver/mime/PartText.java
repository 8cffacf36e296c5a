package io.culver.mime;

import io.culver.model.BodyFields;
import io.culver.model.RawText;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.Optional;
import java.util.function.Consumer;

/** Decodes the text of a part: transfer encoding, charset, flowed lines and HTML. */
public final class PartText {
    private PartText() {}

    /**
     * Returns the text of a part, decoded as it is read. Absent if the part is not text or has an
     * unknown encoding.
     *
     * @param body the part's octets as they are in the message
     */
    public static Optional<Reader> of(BodyFields fields, InputStream body) throws IOException {
        return of(fields, body, TextUse.FILTER);
    }

    /**
     * Returns the content of a part of any type as text; of HTML with its markup. Absent if the
     * part has an unknown encoding.
     */
    public static Optional<Reader> asWritten(BodyFields fields, InputStream body)
            throws IOException {
        Optional<TransferEncoding> encoding = TransferEncoding.of(fields.encoding());
        if (encoding.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(ofDecoded(fields, encoding.get().decode(body)));
    }

    /** The same for octets whose transfer encoding is removed. */
    public static Reader ofDecoded(BodyFields fields, InputStream octets) throws IOException {
        String charset = fields.parameter("charset").map(RawText::octets).orElse("");
        boolean isMarkup = fields.is("text", "html") || fields.is("text", "xml");
        return isMarkup ? MarkupCharset.reader(octets, charset) : Charsets.reader(octets, charset);
    }

    /** As {@link #of(BodyFields, InputStream)}, for a use that needs only the running text. */
    public static Optional<Reader> of(BodyFields fields, InputStream body, TextUse use)
            throws IOException {
        return of(fields, body, use, _ -> {});
    }

    /**
     * The same for any use.
     *
     * @param aside receives, while a long part is read, texts that would interrupt its running
     *     text, such as the targets of its links
     */
    static Optional<Reader> of(
            BodyFields fields, InputStream body, TextUse use, Consumer<String> aside)
            throws IOException {
        boolean isText = fields.type().octets().equalsIgnoreCase("text");
        Optional<Reader> written = isText ? asWritten(fields, body) : Optional.empty();
        if (written.isEmpty()) {
            return written;
        }
        Optional<Markup> markup = use == TextUse.FILTER ? Optional.empty() : Markup.of(fields);
        boolean isOtherHtml = markup.equals(Optional.of(Markup.OTHER_HTML));
        if (fields.is("text", "html") || (isOtherHtml && use != TextUse.EVIDENCE)) {
            return Optional.of(
                    use == TextUse.PREVIEW
                            ? Reader.of(HtmlText.of(written.get(), use))
                            : HtmlText.reader(written.get(), use, aside));
        }
        if (markup.isPresent()) {
            return Optional.of(
                    new BlockReader(new MarkupBlocks(markup.get(), written.get(), use, aside)));
        }
        if (fields.is("text", "plain") && has(fields, "format", "flowed")) {
            return written.map(text -> new FlowedReader(text, has(fields, "delsp", "yes")));
        }
        return written;
    }

    private static boolean has(BodyFields fields, String parameter, String value) {
        return fields.parameter(parameter)
                .filter(it -> it.octets().equalsIgnoreCase(value))
                .isPresent();
    }
}
