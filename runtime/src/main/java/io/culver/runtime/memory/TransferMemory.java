package io.culver.runtime.memory;

import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Reason;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The budget for the buffers of downloads and uploads, in and outside the heap. It has two parts. A
 * transfer <i>needs</i> a lease from one to go on. A lease from the other only gives it larger
 * buffers, which make it faster. Thread-safe.
 */
public final class TransferMemory {
    /** By default, Java allows as much memory outside the heap as in it. */
    public static final TransferMemory OF_THIS_PROCESS =
            new TransferMemory(
                    new DataSize(2 * HeapShare.TRANSFERS.size().octets()), System::nanoTime);

    /** A transfer can lose its lease from this age on, if it is slower than {@link #SLOW_RATE}. */
    static final Duration JUDGED_AFTER = Duration.ofSeconds(5);

    /** Octets a second. */
    static final long SLOW_RATE = 256 << 10;

    private final LongSupplier clock;
    private final Part needed;
    private final Part forSpeed;
    private long refusals;

    /** One part of the budget. */
    private static final class Part {
        final long limit;
        final Set<Lease> leases = new HashSet<>();
        long used;

        Part(long limit) {
            this.limit = limit;
        }
    }

    public TransferMemory(DataSize heap, LongSupplier nanoClock) {
        clock = nanoClock;
        needed = new Part(heap.octets() / 2);
        forSpeed = new Part(heap.octets() / 4);
    }

    /** What a transfer without a lease fails with. */
    public static MailException refusal() {
        return new MailException(
                MailError.UNAVAILABLE,
                Reason.NONE,
                "Too many downloads and uploads at once",
                JUDGED_AFTER);
    }

    /** The octets of the leases that transfers need. */
    public synchronized long used() {
        return needed.used;
    }

    public long limit() {
        return needed.limit;
    }

    /** Transfers that got no lease which they needed, or have lost it. */
    public synchronized long refusals() {
        return refusals;
    }

    /**
     * A lease for larger buffers, if there is room. A client that may yet turn out to be slow gets
     * one only from the first quarter of that part.
     */
    public synchronized Optional<Lease> forSpeed(long octets, boolean isKnownAsFast) {
        long limit = isKnownAsFast ? forSpeed.limit : forSpeed.limit / 4;
        return forSpeed.used + octets <= limit
                ? Optional.of(new Lease(forSpeed, octets, () -> {}))
                : Optional.empty();
    }

    /**
     * A lease for a transfer that is known to be slow, if there is room.
     *
     * @param end ends the transfer if another one takes its lease; is called on that one's thread
     */
    public synchronized Optional<Lease> forSlow(long octets, Runnable end) {
        if (needed.used + octets > needed.limit) {
            refusals++;
            return Optional.empty();
        }
        return Optional.of(new Lease(needed, octets, end));
    }

    /**
     * As {@link #forSlow}, for a transfer that may be fast. If there is no room, it takes that of
     * slow ones.
     */
    public Optional<Lease> take(long octets, Runnable end) {
        List<Lease> ended;
        Optional<Lease> lease;
        synchronized (this) {
            ended = toEnd(needed.used + octets - needed.limit);
            ended.forEach(Lease::close);
            refusals += ended.size();
            lease = forSlow(octets, end);
        }
        ended.forEach(it -> it.end.run());
        return lease;
    }

    /**
     * The slow transfers that lose least for the room that they free. Empty if even all of them
     * would not free enough.
     */
    private List<Lease> toEnd(long missing) {
        if (missing <= 0) {
            return List.of();
        }
        List<Lease> slow =
                needed.leases.stream()
                        .filter(Lease::isOldAndSlow)
                        .sorted(
                                Comparator.comparingDouble(
                                        it -> (double) it.transferred / it.octets))
                        .toList();
        long freed = 0;
        for (int count = 0; count < slow.size(); count++) {
            freed += slow.get(count).octets;
            if (freed >= missing) {
                return slow.subList(0, count + 1);
            }
        }
        return List.of();
    }

    /** The room of one transfer. */
    public final class Lease implements AutoCloseable {
        private final Part part;
        private final long octets;
        private final Runnable end;
        private final long since = clock.getAsLong();
        private long transferred;

        private Lease(Part part, long octets, Runnable end) {
            this.part = part;
            this.octets = octets;
            this.end = end;
            part.used += octets;
            part.leases.add(this);
        }

        /** Counts octets that the client has sent or taken. */
        public void count(long more) {
            synchronized (TransferMemory.this) {
                transferred += more;
            }
        }

        /** Whether the transfer has been slow on average. */
        public boolean isSlow() {
            synchronized (TransferMemory.this) {
                return (double) transferred
                        < SLOW_RATE * ((double) (clock.getAsLong() - since) / 1e9);
            }
        }

        private boolean isOldAndSlow() {
            return clock.getAsLong() - since >= JUDGED_AFTER.toNanos() && isSlow();
        }

        /** Can be called again. */
        @Override
        public void close() {
            synchronized (TransferMemory.this) {
                if (part.leases.remove(this)) {
                    part.used -= octets;
                }
            }
        }
    }
}
