package io.culver.mailbox.owner;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.EmailId;
import io.culver.model.Lives;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Assigns email ids from blocks that this owner has reserved in the log, so that no other owner
 * assigns the same. When a block runs low, the next one is reserved together with another commit.
 * Thread-safe.
 *
 * <p>Ids that an owner leaves unused are lost, and gaps spread an account's messages over the
 * store's partitions. So blocks begin small, and grow as they are used up.
 */
final class EmailIds {
    /** The size of the first block: most owners of an account store a single message. */
    static final int FIRST_BLOCK = 1;

    /**
     * Blocks that are used up sooner grow beyond the usual size, as during an import: each
     * reservation is a log entry for which uploads may have to wait.
     */
    static final Duration BLOCK_TIME = Duration.ofSeconds(10);

    private final Function<Request, Answer> commit;
    private final BooleanSupplier isNewAccount;
    private final Supplier<Lives> lives;
    private final ReentrantLock lock = new ReentrantLock();
    private final Clock clock;
    private long next;
    private long end;

    /** When the present block was reserved. */
    private Instant since = Instant.MIN;

    /** The size of the block that was reserved last. */
    private int size;

    private Optional<PendingRequest> reserved = Optional.empty();

    /**
     * Starts without a block.
     *
     * @param commit executes a request, and returns its answer once that is durable
     * @param isNewAccount whether the account has never reserved ids; it is often filled at once
     * @param lives of the account, as far as they are in memory: a block may be of one that was
     *     given up
     */
    EmailIds(
            Function<Request, Answer> commit,
            BooleanSupplier isNewAccount,
            Supplier<Lives> lives,
            Clock clock) {
        this.lives = lives;
        this.isNewAccount = isNewAccount;
        this.clock = clock;
        this.commit = commit;
    }

    /** The first of {@code count} consecutive ids. Reserves a block first if necessary. */
    EmailId take(int count) {
        lock.lock();
        try {
            while (end - next < count || isOld(since) || lives.get().skip(new EmailId(next))) {
                takeBlock(count);
            }
            next += count;
            return new EmailId(next - count);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether ids reserved at this time are too old to be used, as the sweeper may have passed
     * them.
     */
    private boolean isOld(Instant time) {
        return time.isBefore(clock.instant().minus(MailboxLimits.EMAIL_ID_AGE));
    }

    /** Keeps the rest of the present block if the new one follows it: the caller uses that up. */
    private void takeBlock(int least) {
        Optional<PendingRequest> asked =
                reserved.filter(it -> !isOld(it.since()) && !it.hasFailed());
        reserved = Optional.empty();
        Instant begin = asked.map(PendingRequest::since).orElseGet(clock::instant);
        Answer answer = asked.isPresent() ? asked.get().await() : commit.apply(reservation(least));
        if (!(answer instanceof Answer.Reserved(_, var first, var count))) {
            throw new IllegalStateException("no ids were reserved: " + answer);
        }
        boolean isJoined = first.value() == end && !isOld(since) && end - next + count >= least;
        next = isJoined ? next : first.value();
        end = first.value() + count;
        since = begin;
    }

    private Request reservation(int least) {
        size = Math.max(least, nextSize());
        return new Request.ReserveEmailIds(size);
    }

    private int nextSize() {
        if (end == 0 && isNewAccount.getAsBoolean()) {
            return MailboxLimits.EMAIL_ID_BLOCK;
        }
        if (isOld(since)) {
            return FIRST_BLOCK;
        }
        boolean isBusy = since.isAfter(clock.instant().minus(BLOCK_TIME));
        return Math.min(
                2 * size, isBusy ? MailboxLimits.RESERVED_EMAIL_IDS : MailboxLimits.EMAIL_ID_BLOCK);
    }

    /** A request for the next block, if the present one runs low. The caller must commit it. */
    Optional<PendingRequest> nextReservation(Function<Request, PendingRequest> request) {
        // The thread that holds the lock is taking an id, and may reserve a block itself. It may be
        // this one.
        if (lock.isHeldByCurrentThread() || !lock.tryLock()) {
            return Optional.empty();
        }
        try {
            boolean isLow = end > 0 && size > FIRST_BLOCK && end - next < Math.max(1, size / 4);
            if (!isLow || reserved.isPresent()) {
                return Optional.empty();
            }
            reserved = Optional.of(request.apply(reservation(FIRST_BLOCK)));
            return reserved;
        } finally {
            lock.unlock();
        }
    }
}
