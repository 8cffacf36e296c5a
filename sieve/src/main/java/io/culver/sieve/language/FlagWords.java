package io.culver.sieve.language;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.Optionals;
import io.culver.sieve.syntax.SieveLimits;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists of flags: each string may have several, separated by spaces. RFC 5232 §2 */
public final class FlagWords {
    private static final Pattern SPACE = Pattern.compile(" +");

    private FlagWords() {}

    /** The flags of a list. Names that are no flags are ignored. */
    public static Flags flags(Run run, List<Template> list) {
        var flags = new TreeSet<Flag>();
        for (Template template : list) {
            flags(run, template.expand(run)).forEach(flags::add);
            check(run, flags.size());
        }
        return Flags.copyOf(flags);
    }

    /** The flags of one string. */
    public static Flags flags(Run run, String text) {
        run.spend(text.length());
        Stream<Flag> valid =
                words(text).flatMap(it -> Optionals.ifValid(() -> Flag.of(it)).stream());
        Flags flags = Flags.copyOf(valid.toList());
        check(run, flags.size());
        return flags;
    }

    /** Checks that a message or variable can have this number of flags. */
    static void check(Run run, int count) {
        run.spend(count);
        if (count > SieveLimits.FLAGS_MAX) {
            throw run.error("there are more than " + SieveLimits.FLAGS_MAX + " flags");
        }
    }

    /** The words of a string. */
    public static Stream<String> words(String text) {
        return SPACE.splitAsStream(text).filter(word -> !word.isEmpty());
    }
}
