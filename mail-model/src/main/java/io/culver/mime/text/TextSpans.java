package io.culver.mime.text;

import io.culver.mime.MessageText;
import io.culver.mime.MimeLimits;
import io.culver.model.BodyPart;
import io.culver.model.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Finds the ranges of a message that contain searchable text: its header, text parts, and the
 * headers of embedded messages. Together they have at most {@link MimeLimits#SEARCHED_OCTETS_MAX}
 * of text, not counting the message's own header.
 */
public final class TextSpans {
    /** Ranges with a smaller gap are joined: reading the gap costs less than another read. */
    private static final long NEAR = 16 << 10;

    private final List<Span> spans = new ArrayList<>();
    private long octetsLeft = MimeLimits.SEARCHED_OCTETS_MAX;

    private TextSpans() {}

    /** Returns the ranges in ascending order. */
    public static List<Span> of(BodyPart message) {
        var found = new TextSpans();
        found.add(header(message));
        found.addParts(message);
        return found.spans;
    }

    /** Returns the range of the message's own header. */
    public static Span header(BodyPart message) {
        Span header = message.header();
        long most = MimeLimits.SEARCHED_HEADER_OCTETS_MAX;
        return new Span(header.offset(), Math.min(header.length(), most));
    }

    private void addParts(BodyPart message) {
        Deque<BodyPart> next = new ArrayDeque<>();
        next.push(message);
        while (!next.isEmpty() && octetsLeft > 0) {
            switch (next.pop()) {
                case BodyPart.Leaf leaf -> {
                    if (leaf.fields().type().octets().equalsIgnoreCase("text")) {
                        addText(leaf.body());
                    }
                }
                case BodyPart.Multipart broken when MessageText.hasNoParts(broken) ->
                        addText(broken.body());
                case BodyPart.Multipart multipart ->
                        multipart.parts().reversed().forEach(next::push);
                case BodyPart.Embedded embedded -> {
                    addText(embedded.content().header());
                    next.push(embedded.content());
                }
            }
        }
    }

    private void addText(Span span) {
        long length = Math.min(span.length(), octetsLeft);
        octetsLeft -= length;
        add(new Span(span.offset(), length));
    }

    private void add(Span span) {
        if (!spans.isEmpty() && span.offset() - spans.getLast().end() <= NEAR) {
            long start = spans.removeLast().offset();
            spans.add(new Span(start, span.end() - start));
        } else if (span.length() > 0) {
            spans.add(span);
        }
    }
}
