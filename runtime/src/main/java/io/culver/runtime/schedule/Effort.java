package io.culver.runtime.schedule;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.model.Computing;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.RequestContext;
import io.culver.runtime.WritePermit;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures what one thread computes for a request, and lets it give way after each slice. Virtual
 * threads have no processor time, so it adds up the short gaps between the calls of {@link
 * Computing#giveWay}. Outside a request, the static methods only run their argument.
 */
public final class Effort implements RequestContext.Scheduled {
    /** The bound of a read that is in proportion to its response, or has bounds of its own. */
    public static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

    /** A request that has computed for this time is long. Most commands end before that. */
    static final Duration SLICE = Duration.ofMillis(2);

    /** A longer gap was probably a wait for the client, the store or a core, and is not charged. */
    static final Duration GAP = Duration.ofMillis(1);

    /** Longer gaps may hide computing all the same, so this many of them end a slice, too. */
    static final int GAPS = 4;

    /** How many comparisons a sort makes before it gives way. */
    private static final int COMPARISONS = 1024;

    final Scheduler scheduler;

    /** The slots of this thread; null at front ends, and on threads that only help. */
    @Nullable Step step;

    private final BooleanSupplier isClientGone;
    private Object user;
    private @Nullable Share share;

    /** How long the request may compute while it only reads; null while it may change something. */
    private @Nullable Duration readBound;

    private boolean hasBegun;
    private long lastCall;
    private long slice;
    private int gaps;
    private long slices;
    private long total;

    Effort(Scheduler scheduler, Object user, BooleanSupplier isClientGone) {
        this.scheduler = scheduler;
        this.user = user;
        this.isClientGone = isClientGone;
    }

    /** Begins a request of a front end. It has a share of its own until {@link #chargeTo}. */
    public static Effort of(BooleanSupplier isClientGone) {
        return new Effort(Scheduler.OF_THIS_PROCESS, new Object(), isClientGone);
    }

    static Optional<Effort> current() {
        return RequestContext.current().effort().map(Effort.class::cast);
    }

    @Override
    @CanIgnoreReturnValue
    public <T> T get(Supplier<T> work) {
        scheduler.progress.increment();
        try {
            return new RequestContext(WritePermit.current(), Optional.of(this)).get(work);
        } finally {
            leaveShare();
        }
    }

    public void run(Runnable work) {
        get(RequestContext.returningTrue(work));
    }

    @Override
    public Effort fork() {
        var forked = new Effort(scheduler, user, isClientGone);
        forked.readBound = readBound;
        forked.slices = slices;
        forked.total = total;
        return forked;
    }

    /** Names the user whose share this thread's request uses. */
    public static void chargeTo(AccountId user) {
        current()
                .ifPresent(effort -> {
                    effort.leaveShare();
                    effort.user = user;
                    effort.share = effort.scheduler.join(user);
                });
    }

    Share share() {
        if (share == null) {
            share = scheduler.join(user);
        }
        return share;
    }

    private void leaveShare() {
        if (share != null) {
            scheduler.leave(user);
            share = null;
        }
    }

    /**
     * Runs work that changes nothing, so that it can end whenever it gives way: with {@code
     * UNAVAILABLE} if the client has gone or the thread is interrupted, and with {@code LIMIT} if
     * the request has computed for longer than {@code most}.
     */
    @CanIgnoreReturnValue
    public static <T> T read(Duration most, Supplier<T> work) {
        Effort effort = current().orElse(null);
        if (effort == null) {
            return work.get();
        }
        Duration outer = effort.readBound;
        effort.readBound = most;
        try {
            return work.get();
        } finally {
            effort.readBound = outer;
        }
    }

    /** Whether the client of this thread's request has disconnected. */
    public static boolean isClientGone() {
        return current().filter(it -> it.isClientGone.getAsBoolean()).isPresent();
    }

    /** This order, for a sort that may take long. */
    public static <T> Comparator<T> givingWay(Comparator<T> order) {
        var comparisons = new int[1];
        return (one, other) -> {
            if (++comparisons[0] % COMPARISONS == 0) {
                Computing.giveWay();
            }
            return order.compare(one, other);
        };
    }

    boolean isLong() {
        return total >= SLICE.toNanos();
    }

    /** The time since the last call was a wait, which is no computing however short it was. */
    void skipWait() {
        lastCall = scheduler.now();
    }

    @Override
    public void count() {
        long gap = scheduler.now() - lastCall;
        lastCall += gap;
        if (!hasBegun) {
            hasBegun = true;
            // The first slices of a whole crowd would otherwise all be ahead of cheap commands.
            if (share != null && share.isCrowded() && share.debt() > 0) {
                scheduler.giveWay(share, slices);
            }
        } else if (gap <= GAP.toNanos()) {
            slice += gap;
            if (slice >= SLICE.toNanos()) {
                endSlice();
            }
        } else if (isLong() || ++gaps >= GAPS) {
            endSlice();
        }
    }

    private void endSlice() {
        share().charge(slice);
        total += slice;
        slice = 0;
        gaps = 0;
        if (readBound != null) {
            requireWanted(readBound);
        }
        scheduler.giveWay(share(), ++slices);
    }

    private void requireWanted(Duration most) {
        if (isClientGone.getAsBoolean() || Thread.currentThread().isInterrupted()) {
            throw new MailException(MailError.UNAVAILABLE, "The client has gone");
        }
        if (total > most.toNanos()) {
            throw new MailException(
                    MailError.LIMIT,
                    "The request needs more than %s seconds of computing: split it"
                            .formatted(most.toSeconds()));
        }
    }
}
