package io.culver.mime;

import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Reads all text of a message in the order of its parts: header fields (including those of embedded
 * messages), text parts, targets of links, and names of attachments. This is what SEARCH covers.
 * RFC 9051 §6.4.4
 */
public final class MessageText {
    /** Receives the texts in order. */
    public interface Sink {
        /** Receives the header of the message, which comes first, or of an embedded one. */
        void header(HeaderBlock header) throws IOException;

        /** Receives a further text of a long part, while {@link #text} reads that part. */
        default void aside(String text) {}

        /** Receives the decoded text of a part. It can only be read until this method returns. */
        void text(Reader text) throws IOException;

        /** Receives the decoded file name of a part. */
        void fileName(String name) throws IOException;
    }

    private final MessageInput in;
    private final Sink sink;

    private final TextUse use;

    private MessageText(InputStream message, TextUse use, Sink sink) {
        this.use = use;
        this.in = new MessageInput(message);
        this.sink = sink;
    }

    public static void read(BodyPart structure, InputStream message, TextUse use, Sink sink)
            throws IOException {
        new MessageText(message, use, sink).read(structure);
    }

    private void read(BodyPart message) throws IOException {
        Deque<BodyPart> next = new ArrayDeque<>();
        next.push(message);
        header(message);
        while (!next.isEmpty()) {
            BodyPart part = next.pop();

            Optional<String> name = fileName(part.fields());
            if (name.isPresent()) {
                sink.fileName(name.get());
            }
            switch (part) {
                case BodyPart.Leaf leaf -> text(leaf);
                case BodyPart.Multipart broken when hasNoParts(broken) ->
                        sink.text(Charsets.reader(in.span(broken.body()), ""));
                case BodyPart.Multipart multipart ->
                        multipart.parts().reversed().forEach(next::push);
                case BodyPart.Embedded embedded -> {
                    header(embedded.content());
                    next.push(embedded.content());
                }
            }
        }
    }

    private void header(BodyPart message) throws IOException {
        InputStream header = in.span(message.header());
        sink.header(HeaderBlock.of(header.readNBytes(MimeLimits.HEADER_OCTETS_MAX)));
    }

    private void text(BodyPart.Leaf leaf) throws IOException {
        Optional<Reader> text = PartText.of(leaf.fields(), in.span(leaf.body()), use, sink::aside);
        if (text.isPresent()) {
            sink.text(text.get());
        }
    }

    /**
     * The file name of a part: {@code filename} of the disposition, otherwise {@code name} of the
     * type. RFC 2183 §2.3
     */
    public static Optional<String> fileName(BodyFields fields) {
        return fields.disposition()
                .flatMap(disposition -> parameter(disposition.parameters(), "filename"))
                .or(() -> parameter(fields.parameters(), "name"));
    }

    private static Optional<String> parameter(Iterable<BodyFields.Parameter> all, String name) {
        for (BodyFields.Parameter parameter : all) {
            String given = parameter.name().octets();
            if (given.equalsIgnoreCase(name) || given.equalsIgnoreCase(name + "*")) {
                return Optional.of(EncodedWords.decode(parameter.value()));
            }
        }
        return Optional.empty();
    }

    /**
     * Whether none of a multipart's boundaries was found, as in many bounces. Programs show its
     * body as text.
     */
    public static boolean hasNoParts(BodyPart part) {
        return part instanceof BodyPart.Multipart it
                && it.parts().size() == 1
                && it.parts().getFirst().header().length() + it.parts().getFirst().body().length()
                        == 0;
    }
}
