package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.OpId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Digests of the operation ids in an {@link OpWindow}, and maybe of older ones. Immutable.
 *
 * @param digests oldest first
 * @param latest no operation has a later time
 */
public record RecentOps(List<Integer> digests, Instant latest) {
    public RecentOps {
        digests = List.copyOf(digests);
    }

    static RecentOps of(OpWindow window) {
        return new RecentOps(List.of(), Instant.EPOCH).plus(window);
    }

    /** False only if the window does not have the operation. */
    boolean mayContain(OpId op) {
        return digests.contains(digest(op));
    }

    /** With the operations that followed. Drops only those that a window drops, too. */
    RecentOps plus(OpWindow following) {
        List<Integer> all = new ArrayList<>(digests);
        Instant last = latest;
        for (OpWindow.Remembered it : following.toList()) {
            if (all.size() > 1 && last.isBefore(it.time().minus(MailboxLimits.REMEMBERED_FOR))) {
                all.subList(0, all.size() - 1).clear();
            }
            all.add(digest(it.op()));
            last = it.time().isAfter(last) ? it.time() : last;
        }
        int surplus = Math.max(0, all.size() - MailboxLimits.REMEMBERED_OPERATIONS);
        return new RecentOps(all.subList(surplus, all.size()), last);
    }

    /** Digests are stored: this must never change. */
    private static int digest(OpId op) {
        return Long.hashCode(
                op.value().getMostSignificantBits() ^ op.value().getLeastSignificantBits());
    }
}
