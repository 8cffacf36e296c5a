package io.culver.sieve.language;

import io.culver.sieve.syntax.Position;
import io.culver.sieve.syntax.SieveException;
import io.culver.sieve.syntax.SieveLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A string of a script, whose variables are replaced when it is used. RFC 5229 §3 */
public final class Template {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([A-Za-z0-9_.]++)}");
    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]*+");
    private static final Pattern NUMBER = Pattern.compile("[0-9]++");
    private static final String GLOBAL = "global.";

    private final String written;
    private final List<Piece> pieces;

    private Template(String written, List<Piece> pieces) {
        this.written = written;
        this.pieces = List.copyOf(pieces);
    }

    /**
     * Parses a string. Variables and encoded characters are recognized only if the script requires
     * their extensions.
     */
    static Template of(String text, Position at, Compiler script) {
        String decoded =
                script.requires("encoded-character") ? EncodedCharacters.decode(text, at) : text;
        if (!script.requires("variables") || !decoded.contains("${")) {
            return new Template(text, List.of(new Piece.Literal(decoded)));
        }
        var pieces = new ArrayList<Piece>();
        int done = 0;
        Matcher reference = REFERENCE.matcher(decoded);
        while (reference.find()) {
            Optional<Piece> piece = reference(reference.group(1), at, script);
            if (piece.isPresent()) {
                pieces.add(new Piece.Literal(decoded.substring(done, reference.start())));
                pieces.add(piece.get());
                done = reference.end();
            }
        }
        pieces.add(new Piece.Literal(decoded.substring(done)));
        return new Template(text, pieces);
    }

    /** {@code variable-ref}; empty if the text is not one and stays as it is. */
    private static Optional<Piece> reference(String written, Position at, Compiler script) {
        String name = written.toLowerCase(Locale.ROOT);
        if (NUMBER.matcher(name).matches()) {
            String digits = name.replaceFirst("^0+(?=.)", "");
            int number = digits.length() > 3 ? Integer.MAX_VALUE : Integer.parseInt(digits);
            return Optional.of(new Piece.MatchValue(number));
        }
        boolean isGlobal = name.startsWith(GLOBAL) && script.requires("include");
        String own = isGlobal ? name.substring(GLOBAL.length()) : name;
        if (NAME.matcher(own).matches()) {
            return Optional.of(new Piece.Variable(own, isGlobal));
        }
        int dot = name.indexOf('.');
        if (dot > 0 && NAME.matcher(name.substring(0, dot)).matches()) {
            throw new SieveException(at, "unknown namespace in ${" + written + "}");
        }
        return Optional.empty();
    }

    /** The text in the script, with the names of its variables. */
    public String written() {
        return written;
    }

    /** The text, if it has no variables. */
    public Optional<String> constant() {
        return pieces.size() == 1 && pieces.getFirst() instanceof Piece.Literal(String text)
                ? Optional.of(text)
                : Optional.empty();
    }

    /** The text with the current values of its variables. */
    public String expand(Run run) {
        if (pieces.size() == 1) {
            return value(pieces.getFirst(), run);
        }
        var text = new StringBuilder();
        for (Piece piece : pieces) {
            String value = value(piece, run);
            run.spend(value.length());
            if (text.length() + value.length() > SieveLimits.EXPANDED_CHARS_MAX) {
                throw run.error("a text with variables is too long");
            }
            text.append(value);
        }
        return text.toString();
    }

    private static String value(Piece piece, Run run) {
        return switch (piece) {
            case Piece.Literal(String text) -> text;
            case Piece.Variable(String name, boolean isGlobal) ->
                    run.variables().get(name, isGlobal);
            case Piece.MatchValue(int number) -> run.variables().match(number);
        };
    }

    private sealed interface Piece {
        record Literal(String text) implements Piece {}

        record Variable(String name, boolean isGlobal) implements Piece {}

        /** What the wildcard of this number matched; 0 is the whole text. */
        record MatchValue(int number) implements Piece {}
    }
}
