package io.culver.accounts.directory;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.time.Clocks;
import io.culver.runtime.TokenBucket;
import io.culver.runtime.Waits;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Bounds what recipients without an account cost a directory: anybody can send mail, and logins
 * need the directory, too. No result is cached, so that no new user's mail is returned.
 * Thread-safe.
 */
final class RecipientLookups {
    /** A quarter of the connections that search for users. */
    static final int AT_ONCE = 4;

    /** Lookups that may find nobody before their rate is limited. */
    static final int MISSES = 100;

    /** The time after which one more lookup may find nobody. */
    static final Duration MISS = Duration.ofMillis(50);

    /** How long a lookup waits for its turn. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final Semaphore turns = new Semaphore(AT_ONCE, true);
    private final TokenBucket misses;
    private volatile boolean hasFailed;

    RecipientLookups(Clock clock) {
        this.misses = new TokenBucket(1, MISS, MISSES, Clocks.nanos(clock));
    }

    /** Runs a lookup. Fails with {@code UNAVAILABLE} if there are too many. */
    Optional<Recipient> run(Supplier<Optional<Recipient>> lookup) {
        awaitTurn();
        try {
            if (misses.available() <= 0) {
                throw new MailException(MailError.UNAVAILABLE, "Too many unknown recipients");
            }
            return counting(lookup);
        } finally {
            turns.release();
        }
    }

    /** After a failure, nobody waits: a directory that hangs must not hold up other mail. */
    private void awaitTurn() {
        if (!Waits.within(hasFailed ? Duration.ZERO : PATIENCE, turns::tryAcquire)) {
            throw new MailException(MailError.UNAVAILABLE, "The directory of users is busy");
        }
    }

    private Optional<Recipient> counting(Supplier<Optional<Recipient>> lookup) {
        Optional<Recipient> found = Optional.empty();
        boolean isAnswered = false;
        try {
            found = lookup.get();
            isAnswered = true;
            return found;
        } finally {
            hasFailed = !isAnswered;
            if (found.isEmpty()) {
                misses.take(1);
            }
        }
    }
}
