package io.culver.node.jmap.push;

import io.culver.model.AccountId;
import io.culver.model.email.HashedState;
import io.culver.model.email.ObjectIds;
import io.culver.node.event.feed.EventCaller;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The changes of one account that one user's subscriptions have not got yet. For one thread. RFC
 * 8620 §7.1
 */
final class OwedPushes {
    private final PushSubscriptions subscriptions;
    private final AccountId user;
    private final AccountId account;

    /**
     * By the ids of the subscriptions. It must not keep their addresses, which may be destroyed
     * meanwhile.
     */
    private final Map<String, Owed> owed = new HashMap<>();

    private static final class Owed {
        private final Set<String> types = new TreeSet<>();
        private Instant due = Instant.MIN;
        private int refusals;
    }

    OwedPushes(PushSubscriptions subscriptions, AccountId user, AccountId account) {
        this.subscriptions = subscriptions;
        this.user = user;
        this.account = account;
    }

    private Instant now() {
        return subscriptions.environment().node().clock().instant();
    }

    boolean isEmpty() {
        return owed.isEmpty();
    }

    void clear() {
        owed.clear();
    }

    boolean isDue() {
        return owed.values().stream().anyMatch(it -> !it.due.isAfter(now()));
    }

    /** Also forgets what is owed to subscriptions that are not among these. */
    void add(List<StoredPush> all, Set<String> types) {
        owed.keySet().retainAll(all.stream().map(StoredPush::id).toList());
        all.forEach(to ->
                types.stream()
                        .filter(to.terms()::wants)
                        .forEach(it ->
                                owed.computeIfAbsent(to.id(), _ -> new Owed()).types.add(it)));
    }

    /**
     * @param states by type
     */
    void sendDue(List<StoredPush> all, UnaryOperator<String> states) {
        Map<String, String> read = new HashMap<>();
        for (StoredPush to : all) {
            Owed it = owed.get(to.id());
            if (it != null
                    && !it.due.isAfter(now())
                    && send(type -> read.computeIfAbsent(type, states), to, it)) {
                owed.remove(to.id());
            }
        }
    }

    /** Returns false if it is to be tried again. */
    private boolean send(UnaryOperator<String> states, StoredPush to, Owed push) {
        if (push.refusals == PushLimits.ATTEMPTS) {
            subscriptions.calls().count("dropped");
            return true;
        }
        // A push may replace only one with the same account and types.
        String topic = HashedState.hash(account + " " + push.types);
        String changed =
                push.types.stream()
                        .map(it -> "\"" + it + "\":\"" + states.apply(it) + "\"")
                        .collect(Collectors.joining(","));
        String json =
                "{\"@type\":\"StateChange\",\"changed\":{\"%s\":{%s}}}"
                        .formatted(ObjectIds.of(account), changed);
        Optional<EventCaller.Refusal> refusal = subscriptions.calls().post(to, topic, json);
        if (refusal.isEmpty()) {
            return true;
        }
        if (refusal.get().hasStatus(404) || refusal.get().hasStatus(410)) { // RFC 8030 §7.3
            subscriptions.remove(user, it -> it.id().equals(to.id()));
            return true;
        }
        long pause =
                Math.clamp(
                        refusal.get().retryAfter().toSeconds(),
                        PushLimits.FIRST_PAUSE.toSeconds() << push.refusals++,
                        PushLimits.LONGEST_PAUSE.toSeconds());
        push.due = now().plusSeconds(pause);
        return false;
    }
}
