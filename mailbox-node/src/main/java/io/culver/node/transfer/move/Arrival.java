package io.culver.node.transfer.move;

/**
 * Takes the parts of one account. For a single caller, who must call {@link #discard} after any
 * failure.
 */
public interface Arrival {
    /**
     * Can fail with {@code ALREADY_EXISTS}; with {@code CORRUPTION} if the parts do not make a
     * sound account.
     */
    void write(AccountPart part);

    /** Deletes what was written, unless users may have logged in. */
    void discard();
}
