package io.culver.sieve.extension;

import io.culver.mime.Charsets;
import io.culver.mime.PartText;
import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Command;
import io.culver.sieve.language.Command.Flow;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.MimeParts;
import io.culver.sieve.language.Variables;
import io.culver.sieve.syntax.SieveLimits;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * {@code foreverypart} and {@code extracttext}: loops over the parts of the message. The tests of
 * headers parse the tags of {@code mime} themselves. RFC 5703 §3, §7
 */
public final class MimeExtension implements Grammar.Extension {
    /** Octets that are read of a part that is not HTML: enough for a variable in any encoding. */
    private static final int PLAIN_OCTETS_MAX = 16 * Variables.VALUE_CHARS_MAX;

    @Override
    public void extend(Grammar grammar) {
        grammar.capability("foreverypart")
                .command("foreverypart", MimeExtension::forEveryPart)
                .command("break", MimeExtension::leave);
        grammar.capability("extracttext").command("extracttext", MimeExtension::extractText);
    }

    /** {@code foreverypart [":name" string] block} */
    private static Command forEveryPart(Arguments in) {
        int level = in.loops().size();
        Command block = in.loop(in.constant("name", "foreverypart"));
        return run -> {
            Flow flow = run.parts().forEach(block);
            boolean isLeft =
                    flow == Flow.BREAK && run.state(Break.class, Break::new).level == level;
            return isLeft ? Flow.NEXT : flow;
        };
    }

    /** {@code break [":name" string]} */
    private static Command leave(Arguments in) {
        Optional<String> name = in.constant("name", "foreverypart");
        int level = name.isPresent() ? in.loops().lastIndexOf(name) : in.loops().size() - 1;
        if (level < 0) {
            throw in.error(
                    "break is not inside a loop"
                            + name.map(it -> " named \"" + it + "\"").orElse(""));
        }
        return run -> {
            run.state(Break.class, Break::new).level = level;
            return Flow.BREAK;
        };
    }

    /** {@code extracttext [MODIFIER] [":first" number] <varname: string>} */
    private static Command extractText(Arguments in) {
        if (in.loops().isEmpty()) {
            throw in.error("extracttext is not inside foreverypart");
        }
        Modifiers modifiers = Modifiers.parse(in);
        long first = in.number("first", "extracttext").orElse(Long.MAX_VALUE);
        int count = (int) Math.min(first, Variables.VALUE_CHARS_MAX);
        VariableName name = VariableName.of(in, in.text("the name of a variable"));
        return Command.of(run -> {
            try {
                Optional<Reader> text = text(run.parts());
                name.set(
                        run,
                        modifiers.apply(run, text.isPresent() ? first(text.get(), count) : ""));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** The current part's text; of HTML without its markup, as in Pigeonhole. */
    private static Optional<Reader> text(MimeParts parts) throws IOException {
        BodyPart part = parts.current();
        BodyFields fields = part.fields();
        // Deviates from RFC 5703 §7: a known but wrong charset leaves the text readable.
        boolean isKnown =
                fields.parameter("charset").map(it -> Charsets.isKnown(it.octets())).orElse(true);
        if (!(part instanceof BodyPart.Leaf) || !isKnown) {
            return Optional.empty();
        }
        return fields.is("text", "html")
                ? PartText.of(fields, parts.read(part.body(), SieveLimits.HTML_OCTETS_MAX))
                : PartText.asWritten(fields, parts.read(part.body(), PLAIN_OCTETS_MAX));
    }

    private static String first(Reader text, int count) throws IOException {
        var read = new StringBuilder();
        char[] block = new char[256];
        int length = 0;
        while (length >= 0 && read.length() < 2 * count) { // a character may have two halves
            length = text.read(block);
            read.append(block, 0, Math.max(length, 0));
        }
        int characters = Math.min(count, read.codePointCount(0, read.length()));
        return read.substring(0, read.offsetByCodePoints(0, characters));
    }

    /** Which loop the last {@code break} leaves: the number of loops around that one. */
    private static final class Break {
        private int level;
    }
}
