package io.culver.node.feature.jmap.push;

import io.culver.model.AccountId;
import io.culver.node.frame.audit.AccessEvent;
import io.culver.node.frame.audit.AccessTrail;
import io.culver.node.frame.audit.AccessTrail.Kind;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Adds the changes of an account's subscriptions to its history of access. */
record PushEvents(AccessTrail trail, AccountId account) {
    void record(List<StoredPush> before, List<StoredPush> after) {
        for (StoredPush push : before) {
            if (find(push, after).isEmpty()) {
                trail.record(account, event(Kind.PUSH_REMOVED, push));
            }
        }
        for (StoredPush push : after) {
            Optional<StoredPush> earlier = find(push, before);
            if (earlier.isEmpty()) {
                trail.record(account, event(Kind.PUSH_ADDED, push));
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
