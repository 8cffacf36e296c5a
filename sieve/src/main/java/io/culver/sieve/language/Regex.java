package io.culver.sieve.language;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;

/**
 * A key of {@code :regex}. RE2/J never backtracks, so the most that a search can cost is known
 * beforehand, and is taken from the budget of the run.
 */
final class Regex {
    /** Steps for compiling an element. They also bound the memory of a run's expressions. */
    private static final int COMPILING_STEPS = 500;

    /** Steps for trying an element at one place. */
    private static final int TRYING_STEPS = 2;

    /** Plain characters are counted by their lowest bits. */
    private static final int KINDS = 128;

    private final Pattern pattern;
    private final int operators;
    private final int[] literals = new int[KINDS];

    private Regex(Run run, PosixPattern parsed) {
        run.spend((long) COMPILING_STEPS * parsed.size());
        try {
            pattern = Pattern.compile(parsed.translated(), Pattern.DOTALL | Pattern.LONGEST_MATCH);
        } catch (PatternSyntaxException e) {
            throw run.error("the regular expression is not supported: " + e.getDescription());
        }
        operators = parsed.size() - parsed.literals().length();
        parsed.literals().chars().forEach(c -> literals[c % KINDS]++);
    }

    /** Compiles an expression, once in each run. */
    static Regex of(Run run, String text, boolean ignoresCase) {
        return run.state(Compiled.class, Compiled::new)
                .all
                .computeIfAbsent(
                        new Key(text, ignoresCase),
                        _ -> new Regex(run, PosixPattern.parse(text, ignoresCase, run::error)));
    }

    /**
     * Whether a part of a text matches.
     *
     * @param folded the text as its comparator has folded it, with the same length
     * @param isSetting whether that part and its groups become the match values
     */
    boolean isFoundIn(Run run, String text, String folded, boolean isSetting) {
        pay(run, folded, 0, folded.length());
        Matcher found = pattern.matcher(folded);
        if (!found.find()) {
            return false;
        }
        if (isSetting) {
            pay(run, folded, found.start(), found.end()); // groups take a second pass
            var values = new ArrayList<String>();
            for (int group = 0; group <= found.groupCount(); group++) {
                int start = found.start(group);
                values.add(start < 0 ? "" : text.substring(start, found.end(group)));
            }
            run.variables().matched(values);
        }
        return true;
    }

    /** At each place, any operator may be tried, but only what follows an equal plain character. */
    private void pay(Run run, String text, int start, int end) {
        long tries = (end - start + 1L) * operators;
        for (int i = start; i < end; i++) {
            tries += literals[text.charAt(i) % KINDS];
        }
        run.spend(TRYING_STEPS * tries);
    }

    private record Key(String text, boolean ignoresCase) {}

    private static final class Compiled {
        private final Map<Key, Regex> all = new HashMap<>();
    }
}
