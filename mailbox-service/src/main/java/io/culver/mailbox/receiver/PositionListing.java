package io.culver.mailbox.receiver;

import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Lists the accounts that have a position, to find entries that no node has in memory: after a
 * crash, or a failure of the store. Nodes divide the slices as they do for sweeping.
 */
public final class PositionListing {

    private final Consumer<Pass> listing;
    private final BooleanSupplier isCrowded;
    private final AtomicBoolean isRequested = new AtomicBoolean(true);
    private Duration sinceListing = Duration.ZERO;

    /**
     * Lists nothing yet.
     *
     * @param listing lists this node's share
     * @param isCrowded whether so many accounts wait here that listings can wait
     */
    public PositionListing(Consumer<Pass> listing, BooleanSupplier isCrowded) {
        this.isCrowded = isCrowded;
        this.listing = listing;
    }

    /** Lets the next listing begin soon. */
    public void request() {
        isRequested.set(true);
    }

    /** Lists at once, and then from time to time. */
    public Round round() {
        return Round.every(ReceiverLimits.LISTING_SOON, "positions", this::listIfDue);
    }

    private void listIfDue(Pass pass) {
        sinceListing = sinceListing.plus(ReceiverLimits.LISTING_SOON);
        if (!isCrowded.getAsBoolean()
                && (isRequested.getAndSet(false)
                        || sinceListing.compareTo(ReceiverLimits.BETWEEN_LISTINGS) >= 0)) {
            sinceListing = ReceiverLimits.BETWEEN_LISTINGS; // stays due if this listing fails
            listing.accept(pass);
            sinceListing = Duration.ZERO;
        }
    }
}
