package io.culver.node.feature.standby.follower;

import io.culver.model.MailException;
import io.culver.node.feature.standby.link.SiteLimits;
import java.time.Instant;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;

/** Whether an {@link AccountTurn} continues after its pass, and until when. Thread-safe. */
final class TurnDeadline {
    private volatile Instant deadline = Instant.MAX;
    private volatile boolean isSmall;
    private boolean isDetached;
    private boolean hasEnded;

    /**
     * Fails if the turn has ended, or if it cannot be left out.
     *
     * @param leaveOut stores that the account is unfinished. The turn cannot end meanwhile
     */
    synchronized boolean tryToDetach(Runnable leaveOut, Supplier<Instant> now) {
        if (hasEnded) {
            return false;
        }
        try {
            leaveOut.run();
        } catch (MailException | CancellationException _) {
            return false;
        }
        deadline = now.get().plus(SiteLimits.DETACHED_TURN);
        isDetached = true;
        return true;
    }

    synchronized boolean isDetached() {
        return isDetached;
    }

    /** Whether the account is too small to be worth detaching. False until its size is read. */
    boolean isSmall() {
        return isSmall;
    }

    void setSmall(boolean isSmall) {
        this.isSmall = isSmall;
    }

    synchronized void end() {
        hasEnded = true;
    }

    void expire() {
        deadline = Instant.MIN;
    }

    boolean hasPassed(Instant now) {
        return now.isAfter(deadline);
    }
}
