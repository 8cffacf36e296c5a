package io.culver.mailbox.owner;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.EmailId;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Assigns email ids from blocks that this owner has reserved in the log, so that no other owner
 * assigns the same. When a block runs low, the next one is reserved together with another commit.
 * Thread-safe.
 *
 * <p>Ids that an owner leaves unused are lost, and gaps spread an account's messages over the
 * store's partitions. So blocks begin small, and grow as they are used up. An evicted owner leaves
 * its block to the next one, in {@link SpareEmailIds}.
 */
final class EmailIds {
    /** The size of the first block: most owners of an account store a single message. */
    static final int FIRST_BLOCK = 1;

    /**
     * Blocks that are used up sooner grow beyond the usual size, as during an import: each
     * reservation is a log entry for which uploads may have to wait.
     */
    static final Duration BLOCK_TIME = Duration.ofSeconds(10);

    /** After a block that lasted longer, the next one is smaller, so that few ids expire. */
    static final Duration SLOW_BLOCK_TIME = Duration.ofHours(1);

    /**
     * The unused ids from {@code next} on and below {@code end}.
     *
     * @param blockSize of the block that was requested last
     */
    record Spare(long next, long end, Instant reservedAt, int blockSize) {}

    /** How this owner came by its present block. */
    private enum Source {
        /** A single id, for which a message had to wait. */
        FIRST_MESSAGE,
        EARLIER_OWNER,
        OTHER
    }

    private final Function<Request, Answer> commit;
    private final Supplier<Optional<Spare>> inheritance;
    private final BooleanSupplier isNewAccount;
    private final Predicate<EmailId> isAbandoned;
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

    private Source source = Source.OTHER;

    /** The request for the block after the present one, if that was made in advance. */
    private Optional<PendingRequest> nextBlock = Optional.empty();

    /**
     * Starts without a block.
     *
     * @param commit executes a request, and returns its answer once that is durable
     * @param inheritance takes the ids that an earlier owner has left; finds none until the log is
     *     read
     * @param isNewAccount reads the log if necessary; whether the account has never reserved ids;
     *     it is often filled at once
     * @param isAbandoned whether a life of the account that was given up may have assigned an id
     */
    EmailIds(
            Function<Request, Answer> commit,
            Supplier<Optional<Spare>> inheritance,
            BooleanSupplier isNewAccount,
            Predicate<EmailId> isAbandoned,
            Clock clock) {
        this.isAbandoned = isAbandoned;
        this.isNewAccount = isNewAccount;
        this.clock = Clocks.neverBack(clock);
        this.commit = commit;
        this.inheritance = inheritance;
    }

    /** The first of {@code count} consecutive ids. Reserves a block first if necessary. */
    EmailId take(int count) {
        lock.lock();
        try {
            if (!hasBlock() && !isNewAccount.getAsBoolean()) {
                inheritance.get().ifPresent(this::inherit);
            }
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

    private void inherit(Spare spare) {
        next = spare.next();
        end = spare.end();
        reservedAt = spare.reservedAt();
        lastSize = spare.blockSize();
        source = Source.EARLIER_OWNER;
    }

    /**
     * Gives up the newest block, for the next owner. Never waits: absent while an id is being
     * taken.
     */
    Optional<Spare> release() {
        if (lock.isHeldByCurrentThread() || !lock.tryLock()) {
            return Optional.empty();
        }
        try {
            if (!hasBlock()) {
                return inheritance.get();
            }
            Spare newest =
                    nextBlock
                            .flatMap(this::reserved)
                            .orElse(new Spare(next, end, reservedAt, lastSize));
            // Callers may still have this owner. They begin anew.
            next = 0;
            end = 0;
            reservedAt = Instant.MIN;
            nextBlock = Optional.empty();
            return Optional.of(newest).filter(it -> it.next() < it.end());
        } finally {
            lock.unlock();
        }
    }

    private Optional<Spare> reserved(PendingRequest request) {
        if (request.answerIfAny().orElse(null)
                instanceof Answer.Reserved(_, var first, var count)) {
            return Optional.of(
                    new Spare(first.value(), first.value() + count, request.since(), count));
        }
        return Optional.empty();
    }

    private long unused() {
        return end - next;
    }

    /** Whether the present block has {@code count} unused ids, and they may still be used. */
    private boolean canAssign(int count) {
        return unused() >= count && !isTooOld(reservedAt) && !isAbandoned.test(new EmailId(next));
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
                        : commit.apply(newReservation(Math.max(least, nextSize())));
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
        source = inAdvance.isEmpty() && count == FIRST_BLOCK ? Source.FIRST_MESSAGE : Source.OTHER;
    }

    private Request newReservation(int size) {
        lastSize = size;
        return new Request.ReserveEmailIds(lastSize);
    }

    private int nextSize() {
        if (!hasBlock() && isNewAccount.getAsBoolean()) {
            return MailboxLimits.EMAIL_ID_BLOCK;
        }
        if (isTooOld(reservedAt)) { // also without a block
            return FIRST_BLOCK;
        }
        if (reservedAt.isBefore(clock.instant().minus(SLOW_BLOCK_TIME))) {
            return Math.clamp(lastSize / 2, FIRST_BLOCK, MailboxLimits.EMAIL_ID_BLOCK);
        }
        boolean isBusy = reservedAt.isAfter(clock.instant().minus(BLOCK_TIME));
        int largest = isBusy ? MailboxLimits.RESERVED_EMAIL_IDS : MailboxLimits.EMAIL_ID_BLOCK;
        return Math.min(2 * lastSize, largest);
    }

    private boolean hasBlock() {
        return end > 0;
    }

    /**
     * Whether the last quarter of a block has begun. An inherited one is used up first: this owner
     * may soon be evicted, too, and can leave only one block.
     */
    private boolean runsLow() {
        int low = source == Source.EARLIER_OWNER ? 1 : Math.max(1, lastSize / 4);
        return hasBlock() && unused() < low;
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
            // One message does not show that another will come before its id expires.
            int size = source == Source.FIRST_MESSAGE ? FIRST_BLOCK : nextSize();
            nextBlock = Optional.of(toPending.apply(newReservation(size)));
            return nextBlock;
        } finally {
            lock.unlock();
        }
    }
}
