package io.culver.mime.text;

import io.culver.mime.MessageText;
import io.culver.mime.MimeLimits;
import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.model.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Finds the ranges of a message that contain searchable text: its header, text parts, and the
 * headers of embedded messages.
 */
public final class TextSpans {
    /** Ranges with a smaller gap are joined: reading the gap costs less than another read. */
    private static final long NEAR = 16 << 10;

    private TextSpans() {}

    /** Returns the ranges in ascending order. */
    public static List<Span> of(BodyPart message) {
        List<Span> spans = new ArrayList<>();
        add(header(message), spans);
        for (BodyPart part : parts(message)) {
            if (part instanceof BodyPart.Embedded embedded) {
                add(embedded.content().header(), spans);
            } else if (isText(part)) {
                add(part.body(), spans);
            }
        }
        return spans;
    }

    /** Whether the body of a part is searched as text. */
    public static boolean isText(BodyPart part) {
        return MessageText.hasNoParts(part)
                || part.fields().type().octets().equalsIgnoreCase("text");
    }

    /** Whether a text part is a file or data, and not what programs show as the message. */
    public static boolean isAttached(BodyFields fields) {
        return !(fields.is("text", "plain")
                        || fields.is("text", "html")
                        || fields.is("text", "enriched"))
                || MessageText.fileName(fields).isPresent()
                || fields.disposition()
                        .filter(it -> it.type().octets().equalsIgnoreCase("attachment"))
                        .isPresent();
    }

    /** Returns the range of the message's own header. */
    public static Span header(BodyPart message) {
        Span header = message.header();
        long most = MimeLimits.SEARCHED_HEADER_OCTETS_MAX;
        return new Span(header.offset(), Math.min(header.length(), most));
    }

    /** The message and all its parts, in the order of their octets. */
    public static List<BodyPart> parts(BodyPart message) {
        List<BodyPart> all = new ArrayList<>();
        Deque<BodyPart> next = new ArrayDeque<>(List.of(message));
        while (!next.isEmpty()) {
            all.add(next.pop());
            switch (all.getLast()) {
                case BodyPart.Leaf _ -> {}
                case BodyPart.Multipart multipart ->
                        multipart.parts().reversed().forEach(next::push);
                case BodyPart.Embedded embedded -> next.push(embedded.content());
            }
        }
        return all;
    }

    private static void add(Span span, List<Span> spans) {
        if (span.length() == 0) {
            return;
        }
        boolean isNear = !spans.isEmpty() && span.offset() - spans.getLast().end() <= NEAR;
        long start = isNear ? spans.removeLast().offset() : span.offset();
        spans.add(new Span(start, span.end() - start));
    }
}
