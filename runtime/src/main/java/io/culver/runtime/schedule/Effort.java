package io.culver.runtime.schedule;

import io.culver.model.AccountId;
import io.culver.model.Computing;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.Comparator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The computing of one request. Java never interrupts a virtual thread that computes, so loops over
 * users' input call {@link #giveWay}. On a thread that runs no request, the static methods do
 * nothing special. Confined to one thread.
 */
public final class Effort {
    /** For work that is in proportion to its response, or has bounds of its own. */
    public static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

    /** A request gives way each time that it has computed for this long. Most end before that. */
    static final Duration SLICE = Duration.ofMillis(2);

    /**
     * Virtual threads have no processor time, so the time between two calls of {@link #giveWay}
     * counts. Of a longer gap, the rest was probably a wait for the store or the client.
     */
    static final Duration GAP = Duration.ofMillis(1);

    /** Of a sort, between two calls of {@link #giveWay}. */
    private static final int COMPARISONS = 1024;

    private static final ScopedValue<Effort> CURRENT = ScopedValue.newInstance();

    private final ProcessorShares shares;
    private final BooleanSupplier isClientGone;
    private final Consumer<Runnable> pause;
    private Object user = this;
    private ProcessorShares.@Nullable Share share;

    /** Null unless the work changes nothing: how long the request may then compute. */
    private @Nullable Duration read;

    private boolean hasBegun;
    private long lastCall;
    private long slice;
    private long total;

    /**
     * Creates the effort of a request.
     *
     * @param pause runs a wait, for which it can release what others need
     */
    public Effort(ProcessorShares shares, BooleanSupplier isClientGone, Consumer<Runnable> pause) {
        this.shares = shares;
        this.isClientGone = isClientGone;
        this.pause = pause;
    }

    /** For a request that holds nothing while it waits. */
    public static Effort of(BooleanSupplier isClientGone) {
        return new Effort(ProcessorShares.OF_THIS_PROCESS, isClientGone, Runnable::run);
    }

    /** Runs the request. */
    public <T> T get(Supplier<T> work) {
        shares.noteProgress();
        try {
            return ScopedValue.where(CURRENT, this)
                    .call(() -> Computing.scheduled(this::count, work));
        } finally {
            if (share != null) {
                share.leave();
                share = null;
            }
        }
    }

    /** As {@link #get}. */
    public void run(Runnable work) {
        var _ =
                get(() -> {
                    work.run();
                    return true;
                });
    }

    /** The rest of this thread's request, for another thread. */
    public static Runnable continued(Runnable work) {
        if (!CURRENT.isBound()) {
            return work;
        }
        Effort first = CURRENT.get();
        var next = new Effort(first.shares, first.isClientGone, first.pause);
        next.user = first.user;
        next.read = first.read;
        return () -> next.run(work);
    }

    /** Names the user whose share this request uses; until then, it has one of its own. */
    public static void chargeTo(AccountId user) {
        if (CURRENT.isBound()) {
            Effort effort = CURRENT.get();
            effort.user = user;
            effort.shares.noteRequest(user);
        }
    }

    /**
     * To be called before a request begins its work. Waits while many others of its user wait for
     * their share, as each holds memory meanwhile.
     */
    public static void awaitTurn() {
        if (CURRENT.isBound()) {
            Effort effort = CURRENT.get();
            effort.shares.admit(effort.user, effort.pause);
        }
    }

    /**
     * Runs work that changes nothing, so that it can end at any {@link #giveWay}: with {@code
     * UNAVAILABLE} if the client has gone, and with {@code LIMIT} if the request has computed for
     * longer than {@code most}.
     */
    public static <T> T read(Duration most, Supplier<T> work) {
        if (!CURRENT.isBound()) {
            return work.get();
        }
        Effort effort = CURRENT.get();
        Duration outer = effort.read;
        effort.read = most;
        try {
            return work.get();
        } finally {
            effort.read = outer;
        }
    }

    /** As {@link #read(Duration, Supplier)}, with {@link #UNLIMITED}. */
    public static void read(Runnable work) {
        var _ =
                read(
                        UNLIMITED,
                        () -> {
                            work.run();
                            return true;
                        });
    }

    /**
     * Lets other requests go first if this one has computed for long. Takes about 30 ns otherwise.
     * To be called about every millisecond or more often, and without a lock that others need.
     */
    public static void giveWay() {
        if (CURRENT.isBound()) {
            CURRENT.get().count();
        }
    }

    private void count() {
        long now = shares.now();
        slice += hasBegun ? Math.min(now - lastCall, GAP.toNanos()) : 0;
        hasBegun = true;
        lastCall = now;
        if (slice >= SLICE.toNanos()) {
            endSlice();
        }
    }

    private void endSlice() {
        long spent = slice;
        total += spent;
        slice = 0;
        if (read != null) {
            requireWanted(read);
        }
        if (share == null) {
            share = shares.join(user);
        }
        long delay = share.delayAfter(spent);
        pause.accept(() -> shares.pause(delay));
        lastCall = shares.now();
    }

    private void requireWanted(Duration most) {
        if (isClientGone.getAsBoolean()) {
            throw new MailException(MailError.UNAVAILABLE, "The client has gone");
        }
        if (total > most.toNanos()) {
            throw new MailException(
                    MailError.LIMIT,
                    "The request needs more than %s seconds of computing: split it"
                            .formatted(most.toSeconds()));
        }
    }

    /** This order, for a sort that may take long. */
    public static <T> Comparator<T> givingWay(Comparator<T> order) {
        var comparisons = new int[1];
        return (one, other) -> {
            if (++comparisons[0] % COMPARISONS == 0) {
                giveWay();
            }
            return order.compare(one, other);
        };
    }
}
