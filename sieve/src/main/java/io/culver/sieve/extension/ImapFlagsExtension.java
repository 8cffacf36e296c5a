package io.culver.sieve.extension;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Command;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.FlagWords;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.Matching;
import io.culver.sieve.language.Run;
import io.culver.sieve.language.Template;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code imap4flags}: the flags that the message is stored with. RFC 5232 */
public final class ImapFlagsExtension implements Grammar.Extension {
    @Override
    public void extend(Grammar grammar) {
        // The name of a draft, which Cyrus and mailcow still accept
        grammar.capability("imapflags").implies("imap4flags");
        grammar.capability("imap4flags")
                .command("setflag", in -> change(in, (old, given) -> given))
                .command("addflag", in -> change(in, Flags::plus))
                .command("removeflag", in -> change(in, Flags::minus))
                .test("hasflag", ImapFlagsExtension::hasFlag);
    }

    /** {@code setflag [<variablename: string>] <list-of-flags: string-list>} RFC 5232 §3 */
    private static Command change(Arguments in, BinaryOperator<Flags> change) {
        Optional<VariableName> variable =
                in.count() > 1
                        ? Optional.of(VariableName.of(in, in.text("the name of a variable")))
                        : Optional.empty();
        List<Template> flags = in.texts("a list of flags");
        return Command.of(run -> {
            Flags given = FlagWords.flags(run, flags);
            if (variable.isEmpty()) {
                run.actions().setFlags(change.apply(run.actions().flags(), given));
            } else {
                Flags old = FlagWords.flags(run, variable.get().get(run));
                variable.get().set(run, joined(change.apply(old, given)));
            }
        });
    }

    private static String joined(Flags flags) {
        return flags.stream().map(Flag::name).collect(Collectors.joining(" "));
    }

    /**
     * {@code hasflag [MATCH-TYPE] [COMPARATOR] [<variable-list: string-list>] <list-of-flags:
     * string-list>} RFC 5232 §4
     */
    private static Condition hasFlag(Arguments in) {
        Matching matching = Matching.parse(in);
        List<VariableName> variables =
                in.count() > 1
                        ? in.texts("names of variables").stream()
                                .map(name -> VariableName.of(in, name))
                                .toList()
                        : List.of();
        List<Template> keys = in.texts("a list of flags");
        return run ->
                matching.matchesAny(
                        run,
                        flags(run, variables).map(Flag::name).toList(),
                        () ->
                                keys.stream()
                                        .flatMap(key -> FlagWords.words(key.expand(run)))
                                        .iterator());
    }

    private static Stream<Flag> flags(Run run, List<VariableName> variables) {
        return variables.isEmpty()
                ? run.actions().flags().stream()
                : variables.stream().flatMap(name -> FlagWords.flags(run, name.get(run)).stream());
    }
}
