package io.culver.mailbox.peer;

import io.culver.accounts.store.DirectorySlice;
import io.culver.model.AccountId;
import java.util.function.Predicate;

/**
 * What one node sweeps.
 *
 * @param slices whether a slice is this node's
 * @param leftOut whether an account of these slices is left to the node that it is routed to, as
 *     that one takes no slices
 */
public record SweepShare(Predicate<DirectorySlice> slices, Predicate<AccountId> leftOut) {
    /** The share of the only node. */
    public static final SweepShare ALL = new SweepShare(_ -> true, _ -> false);
}
