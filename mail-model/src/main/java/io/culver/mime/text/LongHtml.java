package io.culver.mime.text;

import io.culver.mime.MimeLimits;
import io.culver.mime.PartText;
import io.culver.mime.TextUse;
import io.culver.model.BodyPart;
import io.culver.model.Octets;
import io.culver.model.Span;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * HTML bodies that are too long to hold in memory, usually for the pictures that were pasted into
 * them. They are read piece by piece, so only their text counts against the budget.
 */
public final class LongHtml {
    private static final int OCTETS = 1 << 20;

    private LongHtml() {}

    static boolean is(BodyPart part) {
        return part.body().length() > OCTETS
                && part.fields().is("text", "html")
                && !TextSpans.isAttached(part.fields());
    }

    static List<BodyPart> parts(BodyPart message) {
        return message.body().length() > OCTETS
                ? TextSpans.parts(message).stream().filter(LongHtml::is).toList()
                : List.of();
    }

    /**
     * Returns their texts, until the budget is spent.
     *
     * @param read returns a range of the message; its failures are passed on
     */
    public static List<String> texts(BodyPart message, Function<Span, Octets> read, TextUse use) {
        List<String> texts = new ArrayList<>();
        int chars = 0;
        for (Iterator<BodyPart> all = parts(message).iterator();
                all.hasNext() && chars < MimeLimits.SEARCHED_CHARS_MAX; ) {
            BodyPart part = all.next();
            try {
                Optional<Reader> text =
                        PartText.of(part.fields(), new PieceStream(part.body(), OCTETS, read), use);
                texts.add(text.isPresent() ? text.get().readAllAsString() : "");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            chars += texts.getLast().length();
        }
        return texts;
    }
}
