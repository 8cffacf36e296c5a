package io.culver.operations.past;

import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.operations.api.Services;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Bounds the calls that read the past at once: each has a state of its account on the heap. */
final class Replays {
    private final Semaphore turns;
    private final Duration wait;

    Replays(int atOnce, Duration wait) {
        this.turns = new Semaphore(atOnce, true);
        this.wait = wait;
    }

    /** Finds the account, and does the work in its turn. */
    static <T> T of(LoginName account, Services on, Function<AccountId, T> work) {
        AccountId id = on.accounts().find(account);
        return on.get(Replays.class).inTurn(() -> work.apply(id));
    }

    /** Fails with {@code UNAVAILABLE} if the others take too long. */
    <T> T inTurn(Supplier<T> work) {
        try {
            if (!turns.tryAcquire(wait.toMillis(), TimeUnit.MILLISECONDS)) {
                throw MailboxLimit.REPLAYS.refusal();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new MailException(MailError.UNAVAILABLE, "Interrupted");
        }
        try {
            return work.get();
        } finally {
            turns.release();
        }
    }
}
