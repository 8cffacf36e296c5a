package io.culver.mailbox.owner;

/** Accompanies the removal of an account's contents, which goes from the newest to the oldest. */
@FunctionalInterface
public interface RemovalProgress {
    /** Is called between batches, to limit the rate. May throw to stop. */
    void pause();

    /** The email id from which on an earlier attempt has deleted all contents. */
    default long removedFrom() {
        return Long.MAX_VALUE;
    }

    /** All contents from this email id on are deleted. */
    default void reached(long email) {}
}
