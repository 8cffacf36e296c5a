package io.culver.node.admin.sieve;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AnnotationName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The absence note and the rules among the scripts of an account. Methods for changes return the
 * annotations to set. They fail with {@code CANNOT} rather than overwrite or disturb what the user
 * has written.
 */
final class SimpleFilters {
    static final ScriptName RULES = UserScripts.RULES;
    static final ScriptName ABSENCE = UserScripts.ABSENCE;

    private final UserScripts scripts;

    SimpleFilters(UserScripts scripts) {
        this.scripts = scripts;
    }

    /** Empty if its script was changed by other means. */
    Optional<AbsenceNote> absence() {
        String text = scripts.texts().get(ABSENCE);
        return text == null ? Optional.of(AbsenceNote.NONE) : AbsenceNote.read(text);
    }

    /** Empty if their script was changed by other means. */
    Optional<RuleScript> rules() {
        String text = scripts.texts().get(RULES);
        return text == null ? Optional.of(RuleScript.NONE) : RuleScript.read(text);
    }

    @CanIgnoreReturnValue
    AbsenceNote requireAbsence() {
        return absence().orElseThrow(() -> edited(ABSENCE));
    }

    RuleScript requireRules() {
        return rules().orElseThrow(() -> edited(RULES));
    }

    private boolean hasStoppedRules() {
        return !runs(RULES) && rules().filter(it -> !it.rules().isEmpty()).isPresent();
    }

    /** Beside a script of the user's own, the absence note needs the rules' script to run. */
    void requireNoStoppedRules() {
        if (hasStoppedRules() && own().isPresent()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "this would start rules that are switched off: log in yourself");
        }
    }

    private static MailException edited(ScriptName name) {
        return new MailException(
                MailError.CANNOT,
                "the script "
                        + name
                        + " was changed with another program: change it there, or rename or delete it");
    }

    /** Whether the script is the active one, or included by it. */
    boolean runs(ScriptName name) {
        return scripts.texts().containsKey(name)
                && new ScriptReach(scripts, scripts.active()).has(name);
    }

    /** The user's own script that filters mail, after the rules or instead of them. */
    Optional<ScriptName> own() {
        return (isActive(RULES) ? rules().flatMap(RuleScript::own) : scripts.active())
                .filter(it -> !it.equals(ABSENCE) && scripts.texts().containsKey(it));
    }

    /** Where the running scripts send mail, except by rules that can be shown. */
    List<String> otherForwards() {
        Set<String> all = new TreeSet<>(new ScriptReach(scripts, scripts.active()).targets());
        rules().filter(_ -> runs(RULES))
                .ifPresent(it -> it.rules().forEach(rule -> rule.forward().ifPresent(all::remove)));
        return all.stream().limit(FilterLimits.RULES).toList();
    }

    /** The running scripts that discard or reject mail. */
    List<ScriptName> discarding() {
        return new ScriptReach(scripts, scripts.active())
                .discards().keySet().stream().map(ScriptName::new).toList();
    }

    private boolean isActive(ScriptName name) {
        return scripts.active().equals(Optional.of(name));
    }

    Map<AnnotationName, Optional<Octets>> with(AbsenceNote note) {
        requireAbsence();
        Map<AnnotationName, Optional<Octets>> changes =
                new HashMap<>(scripts.put(ABSENCE, note.script()));
        NavigableMap<ScriptName, String> texts = new TreeMap<>(scripts.texts());
        texts.put(ABSENCE, note.script());
        var next = new SimpleFilters(new UserScripts(texts, scripts.active()));
        if (hasStoppedRules() && own().isEmpty()) { // the note runs alone
            changes.putAll(note.isOn() ? next.scripts.activate(ABSENCE) : UserScripts.deactivate());
            return changes;
        }
        if (!isActive(RULES) && next.runs(ABSENCE)) { // the user's own script includes it
            return changes;
        }
        // Edited rules stay as they are, which is enough unless the note has to start.
        if (rules().isPresent() || (note.isOn() && !next.runs(ABSENCE))) {
            changes.putAll(next.with(requireRules().rules(), note.isOn()));
        }
        return changes;
    }

    /**
     * @param starts whether the rules and the note are to run even if they do not now
     */
    Map<AnnotationName, Optional<Octets>> with(List<Rule> rules, boolean starts) {
        RuleScript stored = requireRules();
        if (!isActive(RULES) && (runs(RULES) || !starts)) { // the user decides what is active
            return scripts.texts().containsKey(RULES)
                    ? scripts.put(RULES, new RuleScript(rules, stored.own()).script())
                    : Map.of();
        }
        boolean isAbsent = absence().map(AbsenceNote::isOn).orElse(true);
        if (rules.isEmpty() && !isAbsent) { // deliveries need not pay for two empty scripts
            Map<AnnotationName, Optional<Octets>> changes =
                    new HashMap<>(new UserScripts(scripts.texts(), Optional.empty()).delete(RULES));
            changes.putAll(own().map(scripts::activate).orElseGet(UserScripts::deactivate));
            return changes;
        }
        if (starts) {
            requireNoStoppedForward(stored);
            requireNoConflict(isAbsent, rules);
        }
        String text = new RuleScript(rules, own()).script();
        Map<AnnotationName, Optional<Octets>> changes = new HashMap<>(scripts.put(RULES, text));
        changes.putAll(
                new UserScripts(new TreeMap<>(Map.of(RULES, text)), Optional.empty())
                        .activate(RULES));
        return changes;
    }

    /** The user may have stopped a forward because an intruder has made it. */
    private void requireNoStoppedForward(RuleScript stored) {
        Set<String> stopped =
                new TreeSet<>(new ScriptReach(scripts, Optional.of(ABSENCE)).targets());
        stored.rules().forEach(it -> it.forward().ifPresent(stopped::add));
        if (!runs(RULES) && !stopped.isEmpty()) {
            throw new MailException(
                    MailError.CANNOT,
                    "this would restart the stopped forward to "
                            + String.join(", ", stopped)
                            + ": remove that first");
        }
    }

    /** Such actions for one message are an error. RFC 5230 §4.7, RFC 5429 §2.4 */
    private void requireNoConflict(boolean isAbsent, List<Rule> rules) {
        var own = new ScriptReach(scripts, own());
        boolean rejects = own.runs("reject") || own.runs("ereject");
        if (isAbsent && (rejects || own.runs("vacation"))) {
            throw conflict(
                    (rejects ? "rejects mail" : "sends automatic replies")
                            + ", so it cannot run beside the absence note");
        }
        if (rejects && rules.stream().anyMatch(it -> it.forward().isPresent() && !it.stops())) {
            throw conflict("rejects mail, so it cannot run after a rule that forwards");
        }
    }

    private MailException conflict(String reason) {
        return new MailException(
                MailError.CANNOT,
                "the script "
                        + own().orElseThrow()
                        + " "
                        + reason
                        + ": change or deactivate it first");
    }
}
