package io.culver.node.transfer.move;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;

/**
 * Lets one attempt at a time write an account on this node. A caller that gives up does not wait
 * until its parts are deleted, so its next attempt waits for that here. Thread-safe.
 */
public final class ArrivalTurns {
    /** After this time, the earlier attempt is likely to be still sending. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Set<AccountId> taken = new HashSet<>();
    private final Duration patience;

    public ArrivalTurns(Duration patience) {
        this.patience = patience;
    }

    /** Fails with {@code UNAVAILABLE} if the earlier attempt does not end in time. */
    public synchronized void take(AccountId account) {
        long end = System.nanoTime() + patience.toNanos();
        while (!taken.add(account)) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                throw new MailException(
                        MailError.UNAVAILABLE, "An earlier attempt has not ended yet: try again");
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new CancellationException("Interrupted");
            }
        }
    }

    /** Only for the attempt that has taken the turn. */
    public synchronized void end(AccountId account) {
        taken.remove(account);
        notifyAll();
    }
}
