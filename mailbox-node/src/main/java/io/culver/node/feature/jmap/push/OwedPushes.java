package io.culver.node.feature.jmap.push;

import io.culver.model.AccountId;
import io.culver.model.email.HashedState;
import io.culver.model.email.ObjectIds;
import io.culver.model.time.Clocks;
import io.culver.node.feature.webhook.feed.EventCaller;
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
    private static final Set<String> OF_MAIL = Set.of("Mailbox", "Thread", "Email");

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
        private final PushAttempts attempts = new PushAttempts();
    }

    OwedPushes(PushSubscriptions subscriptions, AccountId user, AccountId account) {
        this.subscriptions = subscriptions;
        this.user = user;
        this.account = account;
    }

    private Instant now() {
        return Clocks.monotonic(subscriptions.environment().node().clock()).instant();
    }

    boolean isEmpty() {
        return owed.isEmpty();
    }

    void clear() {
        owed.clear();
    }

    boolean isDue() {
        return owed.values().stream().anyMatch(it -> it.attempts.isDue(now()));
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
                    && it.attempts.isDue(now())
                    && send(type -> read.computeIfAbsent(type, states), to, it)) {
                owed.remove(to.id());
            }
        }
    }

    /** Returns false if it is to be tried again. */
    private boolean send(UnaryOperator<String> states, StoredPush to, Owed push) {

        String changed =
                push.types.stream()
                        .map(it -> "\"" + it + "\":\"" + states.apply(it) + "\"")
                        .collect(Collectors.joining(","));
        String json =
                "{\"@type\":\"StateChange\",\"changed\":{\"%s\":{%s}}}"
                        .formatted(ObjectIds.of(account), changed);
        Optional<EventCaller.Refusal> refusal =
                subscriptions.calls().post(to, handling(push.types), json);
        if (refusal.isEmpty()) {
            return true;
        }
        if (PushAttempts.isGone(refusal.get())) {
            subscriptions.remove(user, it -> it.id().equals(to.id()));
            return true;
        }
        if (push.attempts.retryAfter(refusal.get(), now())) {
            return false;
        }
        subscriptions.calls().count("dropped");
        return true;
    }

    /**
     * A push replaces a waiting one of the same topic. Google throttles pushes with a topic, and
     * keeps only four topics for a device. So only the most frequent kind has one, and new mail
     * never. RFC 8030 §5.4
     */
    private Map<String, String> handling(Set<String> types) {
        if (types.contains("EmailDelivery")) {
            return PushCalls.URGENT;
        }
        return account.equals(user) && OF_MAIL.containsAll(types)
                ? Map.of("Topic", HashedState.hash(account + " " + types))
                : Map.of();
    }
}
