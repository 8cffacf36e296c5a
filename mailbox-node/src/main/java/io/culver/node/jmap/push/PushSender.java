package io.culver.node.jmap.push;

import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccountId;
import io.culver.model.email.HashedState;
import io.culver.model.email.ObjectIds;
import io.culver.node.event.feed.EventCaller;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pushes an account's state after its commits, at best effort. An account has a thread while pushes
 * wait. RFC 8620 §7.1
 */
public final class PushSender implements LogReceiver {
    private static final Logger log = LoggerFactory.getLogger(PushSender.class);

    private static final LogReceiver.Ended NOTHING = (_, _) -> {};
    private final PushEnvironment environment;
    private final PushSubscriptions subscriptions;
    private final PushedStates states;

    /** For each account with a thread, the types that have changed since it last looked. */
    private final Map<AccountId, Set<String>> changed = new HashMap<>();

    /** What one subscription has not got yet. */
    private static final class Owed {
        private final Set<String> types = new TreeSet<>();
        private Instant due = Instant.MIN;
        private int refusals;
    }

    public PushSender(PushSubscriptions subscriptions, PushedStates states) {
        this.states = states;
        this.environment = subscriptions.environment();
        this.subscriptions = subscriptions;
    }

    private Instant now() {
        return environment.node().clock().instant();
    }

    @Override
    public LogReceiver.Ended beforeCommit(AccountId account, List<LogReceiver.Decided> entries) {
        LogReceiver.Decided last = entries.getLast();
        if (PushSubscriptions.markOf(last.after()).isBefore(last.entry().time())) {
            return NOTHING;
        }
        Set<String> types = new HashSet<>();
        entries.forEach(it -> types.addAll(PushedStates.typesOf(it)));
        // Also after an unknown outcome: a needless push only makes the client look.
        return types.isEmpty() ? NOTHING : (_, _) -> note(account, types);
    }

    private synchronized void note(AccountId account, Set<String> types) {
        Set<String> waiting = changed.get(account);
        if (waiting != null) {
            waiting.addAll(types);
        } else if (changed.size() >= PushLimits.ACCOUNTS) {
            subscriptions.calls().count("dropped");
        } else {
            try {
                environment.node().threads().calls().execute(() -> run(account));
                changed.put(account, types);
            } catch (RejectedExecutionException _) {
                subscriptions.calls().count("dropped"); // the node is stopping
            }
        }
    }

    /** Absent if nothing is left to do; the account then has no thread any more. */
    private synchronized Optional<Set<String>> take(AccountId account, boolean owes) {
        Set<String> types = Objects.requireNonNull(changed.remove(account));
        if (types.isEmpty() && !owes) {
            return Optional.empty();
        }
        changed.put(account, new HashSet<>());
        return Optional.of(types);
    }

    private void run(AccountId account) {
        Map<String, Owed> owed = new HashMap<>();
        try {
            for (var types = take(account, false);
                    types.isPresent();
                    types = take(account, !owed.isEmpty())) {
                if (!types.get().isEmpty()
                        || owed.values().stream().anyMatch(it -> !it.due.isAfter(now()))) {
                    push(account, types.get(), owed);
                }
                environment.node().threads().pause(PushLimits.BETWEEN);
            }
        } catch (RuntimeException failure) {
            synchronized (this) {
                changed.remove(account);
            }
            if (!(failure instanceof CancellationException)) {
                subscriptions.calls().count("dropped");
                log.atInfo()
                        .addKeyValue("account", account)
                        .addKeyValue("reason", failure.getMessage())
                        .log("Push dropped; the next change is pushed again");
            }
        }
    }

    /**
     * Reads the subscriptions each time, as another node may have destroyed some. A copy of the
     * store pushes nothing.
     */
    private void push(AccountId account, Set<String> types, Map<String, Owed> owed) {
        List<StoredPush> all =
                environment.copy().isHeld()
                        ? List.of()
                        : subscriptions.all(account).stream()
                                .filter(StoredPush::isVerified)
                                .toList();
        states.resolve(account, types, all);
        owed.keySet().retainAll(all.stream().map(StoredPush::id).toList());
        all.forEach(to ->
                types.stream()
                        .filter(to.terms()::wants)
                        .forEach(it ->
                                owed.computeIfAbsent(to.id(), _ -> new Owed()).types.add(it)));
        if (owed.isEmpty()) {
            return;
        }
        UnaryOperator<String> state = states.of(account, all);
        for (StoredPush to : all) {
            Owed it = owed.get(to.id());
            if (it != null && !it.due.isAfter(now()) && send(account, state, to, it)) {
                owed.remove(to.id());
            }
        }
    }

    /** Returns false if it is to be tried again. */
    private boolean send(AccountId account, UnaryOperator<String> state, StoredPush to, Owed owed) {
        if (owed.refusals == PushLimits.ATTEMPTS) {
            subscriptions.calls().count("dropped");
            return true;
        }
        // A push may replace only one with the same types.
        String topic = HashedState.hash(owed.types.toString());
        Optional<EventCaller.Refusal> refusal =
                subscriptions
                        .calls()
                        .post(
                                to,
                                topic,
                                "{\"@type\":\"StateChange\",\"changed\":{\"%s\":{%s}}}"
                                        .formatted(
                                                ObjectIds.of(account),
                                                owed.types.stream()
                                                        .map(it ->
                                                                "\""
                                                                        + it
                                                                        + "\":\""
                                                                        + state.apply(it)
                                                                        + "\"")
                                                        .collect(Collectors.joining(","))));
        if (refusal.isEmpty()) {
            return true;
        }
        if (refusal.get().hasStatus(404) || refusal.get().hasStatus(410)) { // RFC 8030 §7.3
            subscriptions.remove(account, it -> it.id().equals(to.id()));
            return true;
        }
        owed.due =
                now().plusSeconds(
                                Math.clamp(
                                        refusal.get().retryAfter().toSeconds(),
                                        PushLimits.FIRST_PAUSE.toSeconds() << owed.refusals++,
                                        PushLimits.LONGEST_PAUSE.toSeconds()));
        return false;
    }
}
