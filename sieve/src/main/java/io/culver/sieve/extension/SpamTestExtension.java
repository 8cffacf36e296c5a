package io.culver.sieve.extension;

import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.Matching;
import io.culver.sieve.language.Run;
import io.culver.sieve.language.Template;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** {@code spamtest}, {@code spamtestplus} and {@code virustest}. RFC 5235 */
public final class SpamTestExtension implements Grammar.Extension {
    @Override
    public void extend(Grammar grammar) {
        grammar.capability("spamtest").test("spamtest", SpamTestExtension::spamTest);
        grammar.capability("spamtestplus").implies("spamtest");
        grammar.capability("virustest").test("virustest", in -> parse(in, Verdicts::virus, 1, 5));
    }

    /** {@code spamtest [":percent"] [COMPARATOR] [MATCH-TYPE] <value: string>} RFC 5235 §3.2 */
    private static Condition spamTest(Arguments in) {
        return in.flag("percent", "spamtestplus")
                ? parse(in, Verdicts::spam, 0, 100)
                : parse(in, Verdicts::spam, 1, 10);
    }

    /** A message that was not tested has the result 0, and the count 0. RFC 5235 §3.1 */
    private static Condition parse(
            Arguments in, Function<Run, Optional<Double>> verdict, int clean, int certain) {
        Matching matching = Matching.parse(in);
        List<Template> keys = matching.keys(in, "a value");
        if (keys.size() > 1) {
            throw in.error("the value must be one string, not a list");
        }
        return run -> {
            // The addend keeps 0.29 times 100 from being rounded down to 28.
            List<String> result =
                    verdict.apply(run).stream()
                            .map(it ->
                                    Integer.toString(clean + (int) (it * (certain - clean) + 1e-6)))
                            .toList();
            return matching.matches(
                    run, result.isEmpty() && !matching.isCount() ? List.of("0") : result, keys);
        };
    }
}
