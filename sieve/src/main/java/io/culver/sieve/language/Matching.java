package io.culver.sieve.language;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The match type and comparator of a test. RFC 5228 §2.7, RFC 5231, draft-murchison-sieve-regex */
public final class Matching {
    private static final int[] NONE = {};
    private static final String RELATIONAL = "relational";
    private static final int SKIPPED_PER_STEP = 32;

    private final Comparator comparator;
    private final Type type;

    /** The relation of {@code :count} and {@code :value}. */
    private final Relation relation;

    /**
     * Whether {@code :matches} and {@code :regex} set the match values of the variables extension.
     */
    private final boolean isSetting;

    private Matching(Comparator comparator, Type type, Relation relation, boolean isSetting) {
        this.isSetting = isSetting;
        this.comparator = comparator;
        this.type = type;
        this.relation = relation;
    }

    /** Takes {@code [COMPARATOR] [MATCH-TYPE]} from the tags. */
    public static Matching parse(Arguments in) {
        Comparator comparator = comparator(in);
        boolean isSetting = in.requires("variables");
        Matching found = new Matching(comparator, Type.IS, Relation.EQ, isSetting);
        int types = 0;
        for (Type type : Type.values()) {
            String tag = type.name().toLowerCase(Locale.ROOT);
            Optional<Relation> relation =
                    type.isRelational
                            ? in.constant(tag, RELATIONAL).map(name -> relation(in, name))
                            : in.flag(tag, type == Type.REGEX ? tag : Grammar.NONE)
                                    ? Optional.of(Relation.EQ)
                                    : Optional.empty();
            if (relation.isPresent()) {
                found = new Matching(comparator, type, relation.get(), isSetting);
                types++;
            }
        }
        if (types > 1) {
            throw in.error(
                    "a test has only one of :is, :contains, :matches, :regex, :count and :value");
        }
        if (found.isPattern() && comparator == Comparator.ASCII_NUMERIC) {
            throw in.error("the comparator i;ascii-numeric compares only whole numbers");
        }
        if (found.type == Type.REGEX
                && comparator != Comparator.OCTET
                && comparator != Comparator.ASCII_CASEMAP) {
            throw in.error(":regex takes only the comparators i;octet and i;ascii-casemap");
        }
        return found;
    }

    private static Comparator comparator(Arguments in) {
        String name = in.constant("comparator", Grammar.NONE).orElse("i;ascii-casemap");
        Comparator comparator =
                Comparator.named(name)
                        .orElseThrow(
                                () -> in.error("the comparator \"" + name + "\" is not supported"));
        if (comparator == Comparator.ASCII_NUMERIC || comparator == Comparator.UNICODE_CASEMAP) {
            in.check("this comparator", "comparator-" + name.toLowerCase(Locale.ROOT));
        }
        return comparator;
    }

    private static Relation relation(Arguments in, String name) {
        for (Relation relation : Relation.values()) {
            if (relation.name().equals(name.toUpperCase(Locale.ROOT))) {
                return relation;
            }
        }
        throw in.error("the relation must be \"gt\", \"ge\", \"lt\", \"le\", \"eq\" or \"ne\"");
    }

    /**
     * Takes the keys, and checks those that are regular expressions without variables.
     *
     * @param what names them in the error message if they are missing
     */
    public List<Template> keys(Arguments in, String what) {
        List<Template> keys = in.texts(what);
        if (type == Type.REGEX) {
            keys.forEach(key ->
                    key.constant()
                            .ifPresent(it ->
                                    PosixPattern.parse(
                                            it,
                                            comparator == Comparator.ASCII_CASEMAP,
                                            in::error)));
        }
        return keys;
    }

    /** The same match type and comparator, but without match values for the variables extension. */
    public Matching withoutMatchValues() {
        return new Matching(comparator, type, relation, false);
    }

    /** Whether the number of values is compared. */
    public boolean isCount() {
        return type == Type.COUNT;
    }

    /** Whether a value matches a key; for {@code :count}, whether the number of values does. */
    public boolean matches(Run run, List<String> values, List<Template> keys) {
        return matchesAny(run, values, () -> keys.stream().map(key -> key.expand(run)).iterator());
    }

    /** Whether a value matches a key; for {@code :count}, whether the number of values does. */
    public boolean matchesAny(Run run, List<String> values, Iterable<String> keys) {
        List<String> compared =
                type == Type.COUNT ? List.of(Integer.toString(values.size())) : values;
        for (String value : compared) {
            comparator.pay(run, value);
            String folded = comparator.fold(value);
            int[] characters = type == Type.MATCHES ? folded.codePoints().toArray() : NONE;
            for (String key : keys) {
                comparator.pay(run, key);
                boolean isMatch =
                        switch (type) {
                            case IS -> folded.equals(comparator.fold(key));
                            case CONTAINS -> contains(run, folded, comparator.fold(key));
                            case MATCHES -> matchesPattern(run, value, characters, key);
                            case REGEX -> matchesRegex(run, value, folded, key);
                            case COUNT, VALUE -> {
                                comparator.pay(run, value);
                                yield relation.holds(comparator.compare(value, key));
                            }
                        };
                if (isMatch) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * The JDK finds a character many times faster than a step, but a whole text in no bounded time.
     */
    private static boolean contains(Run run, String text, String key) {
        if (key.isEmpty()) {
            return true;
        }
        run.spend(text.length() / SKIPPED_PER_STEP);
        for (int at = text.indexOf(key.charAt(0));
                at >= 0;
                at = text.indexOf(key.charAt(0), at + 1)) {
            int same = 1;
            while (same < key.length()
                    && at + same < text.length()
                    && text.charAt(at + same) == key.charAt(same)) {
                same++;
            }
            run.spend(same);
            if (same == key.length()) {
                return true;
            }
        }
        return false;
    }

    /** Whether a text matches if a part of it does. */
    public boolean isContains() {
        return type == Type.CONTAINS;
    }

    /** Whether a match with the beginning of a text can count for all of it. */
    public boolean isSearch() {
        return isPattern() || type == Type.REGEX;
    }

    private boolean isPattern() {
        return type == Type.CONTAINS || type == Type.MATCHES;
    }

    private boolean matchesPattern(Run run, String value, int[] characters, String pattern) {
        Wildcards wildcards;
        int[] origins = NONE;
        if (comparator == Comparator.UNICODE_CASEMAP) {
            comparator.pay(run, value);
            origins = Wildcards.origins(value);
            wildcards = Wildcards.of(pattern).decomposed(); // a full-width star is no wildcard
        } else {
            wildcards = Wildcards.of(comparator.fold(pattern));
        }
        Optional<int[]> starts = wildcards.match(run, characters, origins);
        if (isSetting && starts.isPresent()) {
            run.variables().matched(wildcards.values(value, starts.get()));
        }
        return starts.isPresent();
    }

    private boolean matchesRegex(Run run, String value, String folded, String pattern) {
        Regex regex = Regex.of(run, pattern, comparator == Comparator.ASCII_CASEMAP);
        return regex.isFoundIn(run, value, folded, isSetting);
    }

    private enum Type {
        IS(false),
        CONTAINS(false),
        MATCHES(false),
        REGEX(false),
        COUNT(true),
        VALUE(true);

        private final boolean isRelational;

        Type(boolean isRelational) {
            this.isRelational = isRelational;
        }
    }

    /** {@code relational-match} RFC 5231 */
    private enum Relation {
        GT,
        GE,
        LT,
        LE,
        EQ,
        NE;

        boolean holds(int comparison) {
            return switch (this) {
                case GT -> comparison > 0;
                case GE -> comparison >= 0;
                case LT -> comparison < 0;
                case LE -> comparison <= 0;
                case EQ -> comparison == 0;
                case NE -> comparison != 0;
            };
        }
    }
}
