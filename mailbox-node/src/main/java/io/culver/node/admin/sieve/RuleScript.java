package io.culver.node.admin.sieve;

import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.sieve.syntax.Call;
import io.culver.sieve.syntax.Parser;
import io.culver.sieve.syntax.SieveException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The script that has the rules, and includes the absence note and the user's own script. RFC 6609
 *
 * @param own the script that was active before this one
 */
record RuleScript(List<Rule> rules, Optional<ScriptName> own) {
    static final RuleScript NONE = new RuleScript(List.of(), Optional.empty());

    RuleScript {
        rules = List.copyOf(rules);
    }

    /** Stored scripts are recognized by this text, so it must stay as it is. */
    String script() {
        String absence = UserScripts.include(SimpleFilters.ABSENCE);
        return SieveText.withCrlf(
                """
                # The rules of Culver's console, which cannot read them after other changes.
                require ["comparator-i;unicode-casemap", "copy", "fileinto", "imap4flags", "include", "mailbox"];
                """
                        + rules.stream().map(it -> it.script(absence)).collect(Collectors.joining())
                        + absence
                        + ";\n"
                        + own.map(it -> UserScripts.include(it) + ";\n").orElse(""));
    }

    /** Empty unless {@link #script} has written exactly this script. */
    static Optional<RuleScript> read(String script) {
        try {
            List<Call> calls = Parser.parse(script);
            List<Rule> rules =
                    calls.stream()
                            .filter(it -> !it.tests().isEmpty())
                            .map(it ->
                                    Rule.read(it.tests().getFirst(), it.block().orElse(List.of())))
                            .toList();
            Optional<ScriptName> own =
                    calls.stream()
                            .filter(it -> it.name().equals("include"))
                            .skip(1)
                            .findFirst()
                            .map(it -> new ScriptName(SieveText.last(it)));
            return Optional.of(new RuleScript(rules, own))
                    .filter(it -> it.script().equals(SieveText.withCrlf(script)));
        } catch (SieveException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
