package io.culver.runtime.memory;

import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Reason;
import io.culver.runtime.TokenBucket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The budget for what a process holds for its clients, in and outside the heap: downloads, uploads,
 * and large commands. When it is full, the user who holds most loses first. Only a client that
 * Culver waits for can lose, so an upload that has arrived is never ended.
 *
 * <p>A second budget pays for larger buffers, which only make a transfer faster. Nobody is ended
 * for those. Thread-safe: this object's lock also guards the state of its clients. ADR 0141
 */
public final class TransferMemory {
    private static final Duration BETWEEN_WARNINGS = Duration.ofSeconds(10);

    public static final TransferMemory OF_THIS_PROCESS =
            new TransferMemory(
                    HeapShare.TRANSFERS.size(), HeapShare.FAST_TRANSFERS.size(), System::nanoTime);

    /** A client that has been silent for this long has probably gone. */
    static final Duration STALLED = Duration.ofSeconds(10);

    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Logger log = LoggerFactory.getLogger(TransferMemory.class);

    final LongSupplier nanoClock;
    final Holdings holdings = new Holdings();
    private final long limit;
    private final long limitForSpeed;
    private final TokenBucket warnings;
    private long refusals;

    public TransferMemory(DataSize limit, DataSize limitForSpeed, LongSupplier nanoClock) {
        this.limit = limit.octets();
        this.limitForSpeed = limitForSpeed.octets();
        this.nanoClock = nanoClock;
        warnings = TokenBucket.oncePer(BETWEEN_WARNINGS, nanoClock);
    }

    /** What a transfer without a lease fails with. */
    public static MailException refusal() {
        return new MailException(
                MailError.UNAVAILABLE,
                Reason.NONE,
                "Too many downloads and uploads at once",
                RETRY);
    }

    /** The octets that are leased, without the larger buffers. */
    public synchronized long used() {
        return holdings.needed();
    }

    public long limit() {
        return limit;
    }

    /** Transfers that got no lease which they needed, or have lost it. */
    public synchronized long refusals() {
        return refusals;
    }

    /** Adds octets to what a client holds, and ends others if that is necessary and fair. */
    boolean take(TransferClient client, long more) {
        List<TransferClient> losers = new ArrayList<>(0);
        boolean isTaken;
        synchronized (this) {
            if (client.isClosed) {
                return false;
            }
            isTaken = !hasTooMuchAtWork(client, more) && makeRoom(client, more, losers);
            if (isTaken) {
                client.change(() -> client.needed += more);
            }
            refusals += losers.size() + (isTaken ? 0 : 1);
        }
        losers.forEach(this::end);
        return isTaken;
    }

    /** The loser mostly belongs to the user who fills the budget, so the warning names them. */
    private void end(TransferClient loser) {
        if (warnings.tryTake(1)) {
            log.atWarn()
                    .addKeyValue("holder", loser.user)
                    .log("Memory for transfers is full; a transfer was ended to make room");
        }
        loser.end.run();
    }

    /**
     * What is at work cannot be taken back, so a user gets only half of the budget for it. One
     * large request may go beyond that, or a small heap could never serve it.
     */
    private boolean hasTooMuchAtWork(TransferClient client, long more) {
        long all = holdings.of(client.user).atWork;
        return !client.isAwaited() && all + more > limit / 2 && all - client.needed > limit / 4;
    }

    private boolean makeRoom(TransferClient client, long more, List<TransferClient> losers) {
        if (client.needed + more > limit) {
            return false;
        }
        while (holdings.needed() + more > limit) {
            Optional<TransferClient> loser = loserFor(client, more);
            if (loser.isEmpty() || loser.get().equals(client)) {
                return false;
            }
            loser.get().close();
            losers.add(loser.get());
        }
        return true;
    }

    private Optional<TransferClient> loserFor(TransferClient client, long more) {
        if (!holdings.hasAwaited()) {
            return Optional.empty();
        }
        Holdings.User own = holdings.of(client.user);
        Holdings.User largest = holdings.largestAwaited();
        TransferClient silent = holdings.longestSilent();
        long wanted = own.needed + more;
        long little = limit / 16;
        // In a crowd of phones, a dead one goes before the user who has two live ones.
        if (Math.max(largest.needed, wanted) <= little
                && silent.silentNanos() >= STALLED.toNanos()) {
            return Optional.of(silent);
        }
        if (largest.needed > wanted) {
            return largest.longestSilent();
        }
        if (wanted > little) {
            return own.longestSilent();
        }
        // If slow clients took each other's places, none of them would ever finish.
        return silent.isSlow() && !client.isSlow() ? Optional.of(silent) : Optional.empty();
    }

    /**
     * Adds larger buffers if there is room. A user gets half of that budget, and clients that may
     * yet turn out to be slow get only its first quarter.
     */
    synchronized boolean takeForSpeed(TransferClient client, long more) {
        long most = client.isFast() ? limitForSpeed : limitForSpeed / 4;
        boolean fits =
                !client.isClosed
                        && !client.isSlow()
                        && holdings.forSpeed() + more <= most
                        && holdings.of(client.user).forSpeed + more <= limitForSpeed / 2;
        if (fits) {
            client.change(() -> client.forSpeed += more);
        }
        return fits;
    }
}
