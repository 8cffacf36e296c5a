package io.culver.mime.text;

import io.culver.mime.MessageText;
import io.culver.mime.MimeLimits;
import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.model.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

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
    private record Text(Span span, BodyBudget.Rank rank) {}

    /** Returns the ranges in ascending order. */
    public static List<Span> of(BodyPart message) {
        List<Text> texts = texts(message);
        Map<BodyBudget.Rank, Long> left = shares(texts);
        List<Span> spans = new ArrayList<>();
        add(header(message), spans);
        for (Text text : texts) {
            long length = Math.min(text.span.length(), left.getOrDefault(text.rank, 0L));
            left.merge(text.rank, -length, Long::sum);
            add(new Span(text.span.offset(), length), spans);
        }
        return spans;
    }

    /** The octets for each rank: what it needs of those that the ranks before it leave. */
    private static Map<BodyBudget.Rank, Long> shares(List<Text> texts) {
        Map<BodyBudget.Rank, Long> shares = new EnumMap<>(BodyBudget.Rank.class);
        texts.forEach(it -> shares.merge(it.rank, it.span.length(), Long::sum));
        long left = MimeLimits.SEARCHED_OCTETS_MAX;
        for (Map.Entry<BodyBudget.Rank, Long> share : shares.entrySet()) {
            share.setValue(Math.min(share.getValue(), left));
            left -= share.getValue();
        }
        return shares;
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
                texts.add(new Text(embedded.content().header(), BodyBudget.Rank.BODY));
            } else if (MessageText.hasNoParts(part)) {
                texts.add(new Text(part.body(), BodyBudget.Rank.BODY));
            } else if (part.fields().type().octets().equalsIgnoreCase("text")
                    && part.body().length() > 0
                    && !LongHtml.is(part)) {
                texts.add(new Text(part.body(), BodyBudget.Rank.of(part)));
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
