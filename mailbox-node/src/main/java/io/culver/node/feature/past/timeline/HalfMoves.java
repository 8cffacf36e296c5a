package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.MailboxState;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.UidSet;
import io.culver.node.feature.past.history.MailVisitor;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.history.PastLimits;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BiConsumer;

/**
 * Copies that can be the first half of a move: if the same device deletes the original soon after.
 */
final class HalfMoves {
    /** What one device has copied to one mailbox. */
    record Route(Device device, MailboxId target, MailboxName targetName) {}

    private static final class Copies {
        UidSet recent = UidSet.EMPTY;
        Instant time = Instant.EPOCH;

        /** Marked in time. They can be expunged much later, and by anybody. */
        UidSet marked = UidSet.EMPTY;

        UidSet recentAt(Instant now) {
            return now.isAfter(time.plus(PastLimits.LOSS_PAUSE)) ? UidSet.EMPTY : recent;
        }
    }

    private final Map<MailboxId, SequencedMap<Route, Copies>> bySource = new HashMap<>();

    private SequencedMap<Route, Copies> from(MailboxState source) {
        return bySource.computeIfAbsent(source.id(), _ -> new LinkedHashMap<>());
    }

    void copied(PastChange at, MailVisitor.Transfer copy) {
        var routes = from(copy.source());
        var route = new Route(Device.of(at.entry()), copy.target(), copy.targetName());
        Copies it = routes.computeIfAbsent(route, _ -> new Copies());
        it.recent = it.recentAt(at.time()).union(copy.uids());
        it.time = at.time();
        routes.putFirst(route, it);
        if (routes.size() > TimelineLimits.COPIES) {
            routes.pollLastEntry();
        }
    }

    void marked(PastChange at, MailboxState source, UidSet uids) {
        Device device = Device.of(at.entry());
        from(source)
                .forEach((route, it) -> {
                    if (route.device.equals(device)) {
                        it.marked = it.marked.union(it.recentAt(at.time()).intersect(uids));
                    }
                });
    }

    void unmarked(MailboxState source, UidSet uids) {
        from(source).values().forEach(it -> it.marked = it.marked.minus(uids));
    }

    /** Passes on those of the expunged messages that were moved, and returns the others. */
    UidSet expunged(
            PastChange at, MailboxState source, UidSet uids, BiConsumer<Route, UidSet> moves) {
        marked(at, source, uids);
        UidSet rest = uids;
        for (var it : from(source).entrySet()) {
            UidSet moved = it.getValue().marked.intersect(rest);
            if (!moved.isEmpty()) {
                moves.accept(it.getKey(), moved);
                rest = rest.minus(moved);
            }
        }
        unmarked(source, uids);
        return rest;
    }
}
