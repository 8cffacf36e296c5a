package io.culver.node.admin.sieve;

import io.culver.mailbox.domain.Confirmable;
import io.culver.model.Octets;
import io.culver.model.sieve.FilterMail;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the running scripts of a paused account may send. A script is confirmed by its text. Rules
 * are confirmed by their addresses, so that a new rule neither starts nor stops the others.
 */
public final class PausedFilters {
    private final ScriptReach reach;
    private final Predicate<Confirmable> isPaused;

    public PausedFilters(UserScripts scripts, Predicate<Confirmable> isPaused) {
        this.reach = new ScriptReach(scripts, scripts.active());
        this.isPaused = isPaused;
    }

    static Confirmable forward(String address) {
        return Confirmable.of("forward", Octets.ofUtf8(address));
    }

    private static Confirmable script(String text) {
        return Confirmable.of("script", Octets.ofUtf8(text));
    }

    /** What lets one script send, but not those that it includes. Empty if it sends nothing. */
    static List<Confirmable> allOf(UserScripts scripts, ScriptName name) {
        return allOf(new ScriptReach(scripts, Optional.of(name)), name.value());
    }

    private static List<Confirmable> allOf(ScriptReach reach, String name) {
        List<Confirmable> all = new ArrayList<>();
        if (!reach.targets(name).isEmpty() || reach.replies(name) || reach.rejects(name)) {
            all.add(script(Objects.requireNonNull(reach.running().get(name))));
        }
        if (name.equals(UserScripts.RULES.value())) {
            reach.targets(name).forEach(it -> all.add(forward(it)));
        }
        return all;
    }

    /** What lets all running scripts send. */
    List<Confirmable> all() {
        return reach.running().keySet().stream().flatMap(it -> allOf(reach, it).stream()).toList();
    }

    /** The paused targets of redirects and notifications, as they are written. */
    public List<String> forwards() {
        return targets(true).sorted().toList();
    }

    /** Whether a vacation reply is paused. */
    public boolean replies() {
        return anyPaused(reach::replies);
    }

    /** Whether a rejection is paused. */
    public boolean rejects() {
        return anyPaused(reach::rejects);
    }

    /**
     * A delivery does not know which script has chosen a mail. So a mail that a paused script may
     * have chosen is not sent, unless a confirmed one names its address.
     */
    boolean permits(FilterMail mail) {
        return switch (mail.kind()) {
            case FORWARD ->
                    targets(false).anyMatch(it -> SieveText.hasAddress(it, mail.to()))
                            || (!reach.targets().isEmpty() && forwards().isEmpty());
            case REPLY -> reach.runs("vacation") && !replies();
            case REJECTION -> (reach.runs("reject") || reach.runs("ereject")) && !rejects();
        };
    }

    private Stream<String> targets(boolean arePaused) {
        Set<String> found = new HashSet<>();
        reach.running()
                .forEach((name, text) -> {
                    boolean isScriptPaused = isPaused.test(script(text));
                    for (String target : reach.targets(name)) {
                        if ((isScriptPaused && isPaused.test(forward(target))) == arePaused) {
                            found.add(target);
                        }
                    }
                });
        return found.stream();
    }

    private boolean anyPaused(Predicate<String> sends) {
        return reach.running().entrySet().stream()
                .anyMatch(it -> sends.test(it.getKey()) && isPaused.test(script(it.getValue())));
    }
}
