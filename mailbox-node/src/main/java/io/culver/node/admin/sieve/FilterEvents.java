package io.culver.node.admin.sieve;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.sieve.UserScripts;
import io.culver.node.frame.audit.AccessEvent;
import io.culver.node.frame.audit.AccessTrail.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds how an entry changes what the running scripts forward, discard or reply. */
public final class FilterEvents {
    private FilterEvents() {}

    private static boolean isOfScripts(LogReceiver.Decided step) {
        return step.change() instanceof Change.MetadataChanged it
                && it.mailbox().isEmpty()
                && it.values().keySet().stream().anyMatch(UserScripts::areStoredIn);
    }

    /**
     * Any change of scripts that send counts, as it can give them other mail or another address.
     */
    public static boolean sendIn(LogReceiver.Decided step) {
        if (!isOfScripts(step)) {
            return false;
        }
        ScriptReach after = reach(step.after());
        return (!after.targets().isEmpty()
                        || Stream.of("vacation", "reject", "ereject").anyMatch(after::runs))
                && !after.scriptsChangedSince(reach(step.before())).isEmpty();
    }

    public static List<AccessEvent> in(LogReceiver.Decided step) {
        if (!isOfScripts(step)) {
            return List.of();
        }
        ScriptReach before = reach(step.before());
        ScriptReach after = reach(step.after());
        List<AccessEvent> events =
                onlyIn(before, after, Kind.FORWARD_REMOVED, Kind.DISCARD_REMOVED);
        List<AccessEvent> added = onlyIn(after, before, Kind.FORWARD_ADDED, Kind.DISCARD_ADDED);
        events.addAll(added);
        // Another condition or variable can give a known action other mail, or another address.
        boolean mayRedirect =
                added.isEmpty() && !(after.targets().isEmpty() && after.discards().isEmpty());
        for (String script : after.scriptsChangedSince(before)) {
            if (mayRedirect || before.replies(script) || after.replies(script)) {
                events.add(AccessEvent.of(Kind.FILTER_CHANGED, script));
            }
        }
        return events;
    }

    private static ScriptReach reach(AccountState state) {
        UserScripts scripts = UserScripts.of(state.annotations().values());
        return new ScriptReach(scripts, scripts.active());
    }

    private static List<AccessEvent> onlyIn(
            ScriptReach one, ScriptReach other, Kind forward, Kind discard) {
        List<AccessEvent> events = new ArrayList<>();
        for (String target : one.targets()) {
            if (!other.targets().contains(target)) {
                events.add(AccessEvent.of(forward, target));
            }
        }
        one.discards()
                .forEach((script, count) -> {
                    if (count > other.discards().getOrDefault(script, 0)) {
                        events.add(AccessEvent.of(discard, script));
                    }
                });
        return events;
    }
}
