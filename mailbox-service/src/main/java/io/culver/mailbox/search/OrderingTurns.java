package io.culver.mailbox.search;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.OrderingLimits;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.runtime.Waits;
import io.culver.runtime.schedule.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * Bounds the heap and the cores that SORT and THREAD take. An account has one small command and one
 * larger one at a time. Reading keys and computing have separate turns, so a slow store delays
 * nobody who only computes. Both have turns for medium and for large commands, and small ones need
 * none.
 *
 * <p>Turns are taken in the order of the fields, so commands cannot block each other for ever.
 */
final class OrderingTurns {
    private record Lane(AccountId account, boolean isSmall) {}

    /** Has a lane for as long as a command refers to its semaphore. */
    private final Cache<Lane, Semaphore> accounts =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

    private final Semaphore mediumReads = new Semaphore(OrderingLimits.MEDIUM_READS, true);
    private final Semaphore largeReads = new Semaphore(OrderingLimits.AT_ONCE, true);
    private final Semaphore mediumOrderings = new Semaphore(OrderingLimits.AT_ONCE, true);
    private final Semaphore largeOrderings = new Semaphore(OrderingLimits.AT_ONCE, true);
    private final long mediumOctets;
    private final Duration patience;

    /**
     * @param keys the heap that the keys of one command may take
     * @param patience how long a command waits for a turn before it fails with {@code UNAVAILABLE}
     */
    OrderingTurns(DataSize keys, Duration patience) {
        this.mediumOctets = keys.octets() / OrderingLimits.MEDIUM_READS;
        this.patience = patience;
    }

    /** Waits until no other command of the account and of this size has a turn. */
    Turn begin(AccountId account, long messages) {
        var lane = new Lane(account, messages <= OrderingLimits.SMALL_MESSAGES);
        var turn = new Turn();
        turn.take(accounts.get(lane, _ -> new Semaphore(1, true)));
        return turn;
    }

    /** What one command holds until it ends. Not thread-safe. */
    final class Turn implements AutoCloseable {
        private final List<Semaphore> held = new ArrayList<>();
        private long allowedOctets = OrderingLimits.SMALL_KEYS.octets();

        /** Waits until the keys that the command reads may take this much heap in all. */
        void reserve(long octets) {
            if (octets <= allowedOctets) {
                return;
            }
            if (octets <= mediumOctets) {
                take(mediumReads);
                allowedOctets = mediumOctets;
            } else {
                take(largeReads);
                allowedOctets = Long.MAX_VALUE;
                if (held.remove(mediumReads)) {
                    mediumReads.release();
                }
            }
        }

        /** Waits until the command may order this many messages. It reads nothing after that. */
        void compute(long messages) {
            if (messages > OrderingLimits.MEDIUM_MESSAGES) {
                take(largeOrderings);
            } else if (messages > OrderingLimits.SMALL_MESSAGES) {
                take(mediumOrderings);
            }
        }

        private void take(Semaphore turns) {
            if (!Step.elsewhere(() -> Waits.withinOrFail(patience, turns::tryAcquire))) {
                throw MailboxLimit.ORDERINGS_AT_ONCE.refusal();
            }
            held.add(turns);
        }

        @Override
        public void close() {
            held.forEach(Semaphore::release);
            held.clear();
        }
    }
}
