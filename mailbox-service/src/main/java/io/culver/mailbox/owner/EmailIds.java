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

    /** The first unused id of the present block. The lock guards this field and those below. */
    private long next;

    /** The first id after the present block; zero until there is a block. */
    private long end;

    /** When the present block was requested. */
    private Instant reservedAt = Instant.MIN;

    /** The size of the block that was requested last. */
    private int lastSize;

    /** The request for the block after the present one, if that was made in advance. */
    private Optional<PendingRequest> nextBlock = Optional.empty();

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
            while (!canAssign(count)) {
                takeBlock(count);
            }
            long first = next;
            next += count;
            return new EmailId(first);
        } finally {
            lock.unlock();
        }
    }

    private long unused() {
        return end - next;
    }

    /** Whether the present block has {@code count} unused ids, and they may still be used. */
    private boolean canAssign(int count) {
        return unused() >= count && !isTooOld(reservedAt) && !isOfAbandonedLife(next);
    }

    /** A new life of the account skips the ids that an earlier one may have assigned. */
    private boolean isOfAbandonedLife(long id) {
        return lives.get().skip(new EmailId(id));
    }

    /**
     * Whether ids reserved at this time are too old to be used, as the sweeper may have passed
     * them.
     */
    private boolean isTooOld(Instant time) {
        return time.isBefore(clock.instant().minus(MailboxLimits.EMAIL_ID_AGE));
    }

    /**
     * Switches to the block that was requested in advance, or else reserves one of at least {@code
     * least} ids. A block from an earlier request can be smaller.
     */
    private void takeBlock(int least) {
        Optional<PendingRequest> inAdvance =
                nextBlock.filter(request -> !isTooOld(request.since()) && !request.hasFailed());
        nextBlock = Optional.empty();
        Instant requestedAt = inAdvance.map(PendingRequest::since).orElseGet(clock::instant);
        Answer answer =
                inAdvance.isPresent()
                        ? inAdvance.get().await()
                        : commit.apply(newReservation(least));
        if (!(answer instanceof Answer.Reserved(_, var first, var count))) {
            throw new IllegalStateException("no ids were reserved: " + answer);
        }
        // The rest of the present block gets the time of the new one. So it is kept only if the
        // caller uses it up at once.
        boolean keepsRest =
                first.value() == end && !isTooOld(reservedAt) && unused() + count >= least;
        if (!keepsRest) {
            next = first.value();
        }
        end = first.value() + count;
        reservedAt = requestedAt;
    }

    /** Chooses the size of the next block, and remembers it. */
    private Request newReservation(int least) {
        lastSize = Math.max(least, nextSize());
        return new Request.ReserveEmailIds(lastSize);
    }

    private int nextSize() {
        if (!hasBlock() && isNewAccount.getAsBoolean()) {
            return MailboxLimits.EMAIL_ID_BLOCK;
        }
        if (isTooOld(reservedAt)) { // also without a block
            return FIRST_BLOCK;
        }
        boolean isBusy = reservedAt.isAfter(clock.instant().minus(BLOCK_TIME));
        int largest = isBusy ? MailboxLimits.RESERVED_EMAIL_IDS : MailboxLimits.EMAIL_ID_BLOCK;
        return Math.min(2 * lastSize, largest);
    }

    private boolean hasBlock() {
        return end > 0;
    }

    /**
     * Whether the last quarter of a block has begun. After the smallest block, no further message
     * is expected.
     */
    private boolean runsLow() {
        return hasBlock() && lastSize > FIRST_BLOCK && unused() < Math.max(1, lastSize / 4);
    }

    /**
     * A request for the next block, if the present one runs low. The caller must commit it.
     *
     * @param toPending makes a request one whose answer {@link #take} can wait for
     */
    Optional<PendingRequest> nextReservation(Function<Request, PendingRequest> toPending) {
        // The thread that holds the lock is taking an id, and may reserve a block itself. It may be
        // this one.
        if (lock.isHeldByCurrentThread() || !lock.tryLock()) {
            return Optional.empty();
        }
        try {
            if (!runsLow() || nextBlock.isPresent()) {
                return Optional.empty();
            }
            nextBlock = Optional.of(toPending.apply(newReservation(FIRST_BLOCK)));
            return nextBlock;
        } finally {
            lock.unlock();
        }
    }
}
