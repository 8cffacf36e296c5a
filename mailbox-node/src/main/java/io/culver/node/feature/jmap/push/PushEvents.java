package io.culver.node.feature.jmap.push;

import io.culver.model.AccountId;
import io.culver.node.frame.audit.AccessEvent;
import io.culver.node.frame.audit.AccessTrail;
import io.culver.node.frame.audit.AccessTrail.Kind;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Adds one change of an account's subscriptions to its history of access, before it is stored.
 *
 * @param recorded what earlier attempts at this change have added
 */
record PushEvents(AccessTrail trail, AccountId account, Set<AccessEvent> recorded) {
    PushEvents(AccessTrail trail, AccountId account) {
        this(trail, account, new HashSet<>());
    }

    void record(List<StoredPush> before, List<StoredPush> after) {
        Set<AccessEvent> earlierAttempts = Set.copyOf(recorded);
        Consumer<AccessEvent> once =
                event -> {
                    if (!earlierAttempts.contains(event)) {
                        recorded.add(event);
                        trail.record(account, event);
                    }
                };
        for (StoredPush push : before) {
            if (find(push, after).isEmpty()) {
                once.accept(event(Kind.PUSH_REMOVED, push));
            }
        }
        for (StoredPush push : after) {
            Optional<StoredPush> earlier = find(push, before);
            if (earlier.isEmpty()) {
                once.accept(event(Kind.PUSH_ADDED, push));
            } else if (push.terms().expires().isAfter(earlier.get().terms().expires())) {
                // Otherwise a subscription could outlast its only line.
                trail.recordUse(account, event(Kind.PUSH_RENEWED, push));
            }
        }
    }

    private static Optional<StoredPush> find(StoredPush push, List<StoredPush> all) {
        return all.stream().filter(it -> it.id().equals(push.id())).findAny();
    }

    /**
     * Names only the host, as the rest of the address must go with the subscription. RFC 8620 §7.2
     */
    private static AccessEvent event(Kind kind, StoredPush push) {
        return AccessEvent.of(
                kind, Objects.requireNonNullElse(URI.create(push.target().url()).getHost(), ""));
    }
}
