package io.culver.sieve.extension;

import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Command;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.Matching;
import io.culver.sieve.language.Template;
import java.util.List;

/** {@code variables}. RFC 5229 */
public final class VariablesExtension implements Grammar.Extension {
    @Override
    public void extend(Grammar grammar) {
        grammar.capability("variables")
                .command("set", VariablesExtension::set)
                .test("string", VariablesExtension::string);
    }

    /** {@code set [MODIFIER] <name: string> <value: string>} RFC 5229 §4 */
    private static Command set(Arguments in) {
        Modifiers modifiers = Modifiers.parse(in);
        VariableName name = VariableName.of(in, in.text("the name of a variable"));
        Template value = in.text("a value");
        return Command.of(run -> name.set(run, modifiers.apply(run, value.expand(run))));
    }

    /**
     * {@code string [MATCH-TYPE] [COMPARATOR] <source: string-list> <key-list: string-list>};
     * {@code :count} counts the texts that are not empty. RFC 5229 §5
     */
    private static Condition string(Arguments in) {
        Matching matching = Matching.parse(in);
        List<Template> sources = in.texts("a list of texts");
        List<Template> keys = matching.keys(in, "a second list of texts");
        return run -> {
            List<String> values = sources.stream().map(source -> source.expand(run)).toList();
            return matching.matches(
                    run,
                    matching.isCount()
                            ? values.stream().filter(value -> !value.isEmpty()).toList()
                            : values,
                    keys);
        };
    }
}
