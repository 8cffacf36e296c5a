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
 * headers of embedded messages. Together they have at most {@link MimeLimits#SEARCHED_OCTETS_MAX}
 * of text, not counting the message's own header and {@link LongHtml}. Attached texts get what the
 * others leave.
 */
public final class TextSpans {
    /** Ranges with a smaller gap are joined: reading the gap costs less than another read. */
    private static final long NEAR = 16 << 10;

    private TextSpans() {}

    /** A part's text, or the header of an embedded message. */
    private record Text(Span span, boolean isAttached) {}

    /** Returns the ranges in ascending order. */
    public static List<Span> of(BodyPart message) {
        List<Text> texts = texts(message);
        long forBody = MimeLimits.SEARCHED_OCTETS_MAX;
        long forAttached =
                Math.max(
                        0,
                        forBody
                                - texts.stream()
                                        .filter(it -> !it.isAttached)
                                        .mapToLong(it -> it.span.length())
                                        .sum());
        List<Span> spans = new ArrayList<>();
        add(header(message), spans);
        for (Text text : texts) {
            long length = Math.min(text.span.length(), text.isAttached ? forAttached : forBody);
            if (text.isAttached) {
                forAttached -= length;
            } else {
                forBody -= length;
            }
            add(new Span(text.span.offset(), length), spans);
        }
        return spans;
    }

    /** Whether the text may exceed a budget, so that it matters what is read first. */
    public static boolean mayExceedBudget(BodyPart message) {
        return !LongHtml.parts(message).isEmpty()
                || texts(message).stream().mapToLong(it -> it.span.length()).sum()
                        > MimeLimits.WITHIN_BUDGET_OCTETS;
    }

    /** Whether a text part is a file or data, and not what programs show as the message. */
    static boolean isAttached(BodyFields fields) {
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
    static List<BodyPart> parts(BodyPart message) {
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

    private static List<Text> texts(BodyPart message) {
        List<Text> texts = new ArrayList<>();
        for (BodyPart part : parts(message)) {
            if (part instanceof BodyPart.Embedded embedded) {
                texts.add(new Text(embedded.content().header(), false));
            } else if (MessageText.hasNoParts(part)) {
                texts.add(new Text(part.body(), false));
            } else if (part.fields().type().octets().equalsIgnoreCase("text")
                    && part.body().length() > 0
                    && !LongHtml.is(part)) {
                texts.add(new Text(part.body(), isAttached(part.fields())));
            }
        }
        return texts;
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
