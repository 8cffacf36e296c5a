package io.culver.node.admin.sieve;

import io.culver.model.LoginName;
import io.culver.model.sieve.ScriptName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "filter list",
        audit = "list-filters",
        right = Right.CONTENT,
        users = true,
        reads = true,
        text = "Lists the rules in the order in which they run, each with its id.")
public record ListRules(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<SieveTopic, ListRules.Listed> {

    /**
     * The rules.
     *
     * @param running whether the active script has them; not if the user has activated another one
     * @param edited whether their script was changed with another program; then they cannot be
     *     shown
     * @param ownScript the user's own script that filters mail, after the rules or instead of them
     * @param relay whether rules can forward mail
     * @param otherForwards where scripts that were written with another program send mail or
     *     notifications
     * @param discarding the running scripts that discard or reject mail, also that of the rules
     */
    public record Listed(
            List<Entry> rules,
            boolean running,
            boolean edited,
            Optional<ScriptName> ownScript,
            boolean relay,
            List<String> otherForwards,
            List<ScriptName> discarding) {}

    /** A rule with its id. */
    public record Entry(String id, Rule rule) {}

    /** The script that holds the rules. */
    public static final ScriptName SCRIPT = SimpleFilters.RULES;

    @Override
    public Listed run(Call<SieveTopic> on) {
        var filters = new SimpleFilters(new StoredScripts(on, account).read());
        Optional<RuleScript> script = filters.rules();
        return new Listed(
                script.orElse(RuleScript.NONE).rules().stream()
                        .map(it -> new Entry(it.id(), it))
                        .toList(),
                filters.runs(SimpleFilters.RULES),
                script.isEmpty(),
                filters.own(),
                on.topic().relay().isSet(),
                filters.otherForwards(),
                filters.discarding());
    }

    @Override
    public void print(Listed listed, Output out) {
        for (Entry entry : listed.rules()) {
            Rule rule = entry.rule();
            out.line(
                    "%s %s %s %s: %s",
                    entry.id(),
                    TextForms.format(rule.field()),
                    TextForms.format(rule.match()),
                    SieveText.quoted(rule.value()),
                    actions(rule));
        }
        if (listed.edited()) {
            out.note("the script " + SimpleFilters.RULES + " was changed with another program");
        } else if (!listed.running() && !listed.rules().isEmpty()) {
            out.note("the rules do not run, as their script was deactivated");
        }
    }

    private static String actions(Rule rule) {
        return Stream.of(
                        rule.markRead() ? "mark read" : "",
                        rule.flag() ? "flag" : "",
                        rule.forward().map(it -> "forward to " + it).orElse(""),
                        rule.fileInto().map(it -> "file into " + it).orElse(""),
                        rule.discard() ? "discard" : "")
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(", "));
    }
}
