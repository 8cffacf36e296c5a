package io.culver.sieve.extension;

import io.culver.mime.CaseFolding;
import io.culver.mime.MessageInput;
import io.culver.mime.PartText;
import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.model.Span;
import io.culver.sieve.language.Run;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the texts of the message's body: up to a limit at once, or all of them piece by piece. */
final class BodyTexts {
    private static final int PIECE_CHARS = 1 << 18;

    /** Reading takes less time than comparing. */
    private static final int OCTETS_PER_STEP = 4;

    private final Run run;
    private final MessageInput in;
    private final Optional<Search> search;
    private final List<String> texts = new ArrayList<>();
    private int charsLeft;
    private boolean isFound;

    /** The texts that a test compares, or their beginning. */
    record Read(List<String> texts, boolean isWhole) {}

    private record Search(int overlap, Predicate<String> matches) {}

    private BodyTexts(Run run, InputStream message, Optional<Search> search) {
        this.run = run;
        this.in = new MessageInput(message);
        this.search = search;
        charsLeft = run.limits().bodyChars();
    }

    static Read read(Run run, Wanted wanted) {
        BodyTexts reader = readAll(run, wanted, Optional.empty());
        return new Read(forms(reader.texts, wanted), !reader.isFull());
    }

    /**
     * Whether a piece of the texts matches.
     *
     * @param overlap the characters that each piece repeats of the one before it
     */
    static boolean anyPiece(Run run, Wanted wanted, int overlap, Predicate<List<String>> matches) {
        return readAll(
                        run,
                        wanted,
                        Optional.of(
                                new Search(
                                        overlap, it -> matches.test(forms(List.of(it), wanted)))))
                .isFound;
    }

    private static BodyTexts readAll(Run run, Wanted wanted, Optional<Search> search) {
        BodyPart message = run.delivery().message().structure();
        try (InputStream octets = run.delivery().content().open()) {
            var reader = new BodyTexts(run, octets, search);
            if (wanted instanceof Wanted.Raw) {
                reader.add(reader.octets(message.body()));
            } else {
                reader.read(message, wanted);
            }
            return reader;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> forms(List<String> texts, Wanted wanted) {
        return wanted instanceof Wanted.Prose ? withVisible(texts) : texts;
    }

    /**
     * Adds the texts as readers see them, without soft hyphens and the like. A key may have some.
     */
    private static List<String> withVisible(List<String> texts) {
        List<String> all = new ArrayList<>(texts);
        for (String text : texts) {
            String visible = CaseFolding.withoutInvisible(text);
            if (visible.length() < text.length()) {
                all.add(visible);
            }
        }
        return all;
    }

    /** Recurses no deeper than {@link io.culver.mime.MimeLimits#DEPTH_MAX}. */
    private void read(BodyPart part, Wanted wanted) throws IOException {
        if (isFull()) {
            return;
        }
        run.spend(1);
        // The type of a container stands for its own text, without its parts. RFC 5173 §5.2
        boolean isNamed = wanted instanceof Wanted.Types && wanted.has(part.fields());
        switch (part) {
            case BodyPart.Leaf leaf -> {
                if (wanted.has(leaf.fields())) {
                    text(leaf, wanted).ifPresent(this::add);
                }
            }
            case BodyPart.Multipart multipart -> {
                if (isNamed) {
                    addPrologue(multipart);
                }
                for (BodyPart inner : multipart.parts()) {
                    read(inner, wanted);
                }
                if (isNamed && !isFull()) {
                    addEpilogue(multipart);
                }
            }
            case BodyPart.Embedded embedded -> {
                if (isNamed) {
                    addHeader(embedded.content().header());
                }
                read(embedded.content(), wanted);
            }
        }
    }

    private boolean isFull() {
        return charsLeft <= 0 || isFound;
    }

    /** Without the empty line. RFC 5173 §5.2 */
    private void addHeader(Span header) throws IOException {
        if (search.isPresent()) {
            add(octets(header));
        } else {
            texts.add(take(octets(header)).replaceFirst("(?<=\\A|\n)\r?\n\\z", ""));
        }
    }

    /** The text before the first boundary. RFC 2046 §5.1.1 */
    private void addPrologue(BodyPart.Multipart multipart) throws IOException {
        String text =
                between(multipart.body().offset(), multipart.parts().getFirst().header().offset());
        int boundary = text.lastIndexOf('\n', text.length() - 2) + 1;
        texts.add(
                text.startsWith("--", boundary)
                        ? text.substring(0, boundary).replaceFirst("\r?\n\\z", "")
                        : text);
    }

    /** The text after the last boundary. */
    private void addEpilogue(BodyPart.Multipart multipart) throws IOException {
        String text = between(multipart.parts().getLast().body().end(), multipart.body().end());
        texts.add(text.replaceFirst("\\A\r?\n?--[^\n]*+\n?", ""));
    }

    private String between(long from, long to) throws IOException {
        if (to > from && search.isPresent()) {
            add(octets(new Span(from, to - from)));
            return "";
        }
        return to > from ? take(octets(new Span(from, to - from))) : "";
    }

    private Optional<Reader> text(BodyPart.Leaf leaf, Wanted wanted) throws IOException {
        InputStream body = span(leaf.body());
        return wanted instanceof Wanted.Prose
                ? PartText.of(leaf.fields(), body)
                : PartText.asWritten(leaf.fields(), body);
    }

    private Reader octets(Span span) throws IOException {
        return new InputStreamReader(span(span), StandardCharsets.UTF_8);
    }

    private InputStream span(Span span) throws IOException {
        run.spend(span.length() / OCTETS_PER_STEP);
        return in.span(span);
    }

    private void add(Reader reader) {
        if (search.isEmpty()) {
            texts.add(take(reader));
            return;
        }
        String piece = "";
        boolean hasMore = true;
        while (hasMore && !isFound) {
            String next = take(reader, PIECE_CHARS);
            hasMore = next.length() == PIECE_CHARS;
            piece = piece.substring(Math.max(0, piece.length() - search.get().overlap())) + next;
            isFound = search.get().matches().test(piece);
        }
    }

    private String take(Reader reader) {
        String text = take(reader, charsLeft);
        charsLeft -= text.length();
        return text;
    }

    private static String take(Reader reader, int most) {
        var text = new StringBuilder();
        char[] block = new char[8192];
        try {
            int count = 0;
            while (count >= 0 && text.length() < most) {
                count = reader.read(block, 0, Math.min(block.length, most - text.length()));
                text.append(block, 0, Math.max(count, 0));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** What a test compares. RFC 5173 §5 */
    sealed interface Wanted {
        /** The body as it was sent. */
        record Raw() implements Wanted {}

        /** The text parts; HTML without its markup. */
        record Prose() implements Wanted {}

        /**
         * The decoded parts of these media types, such as {@code text/html} or {@code text}. An
         * empty string stands for all types.
         */
        record Types(List<String> types) implements Wanted {
            public Types {
                types = types.stream().map(type -> type.toLowerCase(Locale.ROOT)).toList();
            }
        }

        /** Whether a part of this type is compared. */
        default boolean has(BodyFields part) {
            String type = part.type().octets().toLowerCase(Locale.ROOT);
            String full = type + '/' + part.subtype().octets().toLowerCase(Locale.ROOT);
            return switch (this) {
                case Raw raw -> true;
                case Prose prose -> type.equals("text");
                case Types(var types) ->
                        types.contains("") || types.contains(type) || types.contains(full);
            };
        }
    }
}
