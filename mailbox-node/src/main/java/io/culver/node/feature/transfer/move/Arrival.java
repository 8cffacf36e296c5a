package io.culver.node.feature.transfer.move;

import io.culver.accounts.intent.Claim;

/** Takes the parts of one account, for a {@link ClaimedArrival}. */
public interface Arrival {
    /**
     * Can fail with {@code ALREADY_EXISTS}; with {@code CORRUPTION} if the parts do not make a
     * sound account.
     */
    void write(AccountPart part, Claim claim);

    /** Deletes what was written, unless users may have logged in. */
    void discard(Claim claim);
}
