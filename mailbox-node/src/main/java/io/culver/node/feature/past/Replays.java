package io.culver.node.feature.past;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Call;
import io.culver.runtime.Waits;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Bounds the calls that read the past at once: each has a state of its account on the heap. Calls
 * first queue for their account, so that many of one user do not keep others waiting.
 */
final class Replays {
    private final Semaphore turns;
    private final LoadingCache<AccountId, Semaphore> turnsOfAccounts;
    private final Duration wait;

    Replays(int atOnce, int ofAccount, Duration wait) {
        this.turns = new Semaphore(atOnce, true);
        this.turnsOfAccounts =
                Caffeine.newBuilder().weakValues().build(_ -> new Semaphore(ofAccount, true));
        this.wait = wait;
    }

    /** Finds the account, and does the work in its turn. */
    static <T> T of(LoginName account, Call<PastTopic> on, Function<AccountId, T> work) {
        AccountId id = on.accounts().find(account);
        return on.topic().replays().inTurn(id, () -> work.apply(id));
    }

    /** Fails with {@code UNAVAILABLE} if the others take too long. */
    <T> T inTurn(AccountId account, Supplier<T> work) {
        long end = System.nanoTime() + wait.toNanos();
        return holding(turnsOfAccounts.get(account), end, () -> holding(turns, end, work));
    }

    private static <T> T holding(Semaphore permits, long end, Supplier<T> work) {
        if (!Waits.withinOrFail(Duration.ofNanos(end - System.nanoTime()), permits::tryAcquire)) {
            throw MailboxLimit.REPLAYS.refusal();
        }
        try {
            return work.get();
        } finally {
            permits.release();
        }
    }
}
