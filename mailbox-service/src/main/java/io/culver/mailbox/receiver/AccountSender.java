package io.culver.mailbox.receiver;

import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.store.LogPositions.Stored;

/** Gives an account a turn: sends what follows its position, and stores the new position. */
public interface AccountSender {
    /** How a turn has ended. */
    enum Result {
        /** Nothing is left to send. */
        DONE,
        MORE,
        RECEIVER_FAILED
    }

    /** Fails if the store does; with {@code NO_SUCH_ACCOUNT} if the account is deleted. */
    Result take(WaitingAccount waiting, Stored row);

    /** Waits after the receiver has failed. */
    void awaitRetry(Pause pause);
}
