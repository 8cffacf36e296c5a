package io.culver.imap.grpc;

import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a selected mailbox that the session has downloaded whole in the last half hour or
 * hour. Not thread-safe.
 */
final class RecentDownloads {
    private static final Duration PERIOD = Duration.ofMinutes(30);

    /** Of one period, which bounds the heap. Messages in a row count as one. */
    private static final int RANGES = 10_000;

    private final LongSupplier nanoClock;
    private UidSet earlier = UidSet.EMPTY;
    private UidSet.@Nullable Builder current;
    private long since;
    private long last;
    private int ranges;

    RecentDownloads(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        since = nanoClock.getAsLong();
    }

    void add(Uid uid) {
        age();
        if (current == null) {
            current = UidSet.builder();
            ranges = 0;
        }
        ranges += uid.value() == last + 1 ? 0 : 1;
        last = uid.value();
        if (ranges <= RANGES) {
            current.add(uid);
        }
    }

    UidSet among(UidSet uids) {
        age();
        return (current == null ? earlier : earlier.union(current.build())).intersect(uids);
    }

    private void age() {
        long periods = (nanoClock.getAsLong() - since) / PERIOD.toNanos();
        if (periods > 0) {
            earlier = periods == 1 && current != null ? current.build() : UidSet.EMPTY;
            current = null;
            since += periods * PERIOD.toNanos();
        }
    }
}
