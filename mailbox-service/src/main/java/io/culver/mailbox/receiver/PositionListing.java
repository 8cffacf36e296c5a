package io.culver.mailbox.receiver;

import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Lists the accounts that have a position, to find entries that no node has in memory: after a
 * crash, or a failure of the store. Nodes divide the slices as they do for sweeping.
 */
final class PositionListing {

    private final StoredPositions positions;
    private final Peers peers;
    private final Consumer<AccountId> local;
    private final BooleanSupplier isCrowded;
    private final AtomicBoolean isRequested = new AtomicBoolean(true);
    private Duration sinceListing = Duration.ZERO;

    /**
     * Lists nothing yet.
     *
     * @param local takes an account that belongs to this node
     * @param isCrowded whether so many accounts wait here that listings can wait
     */
    PositionListing(
            StoredPositions positions,
            Peers peers,
            Consumer<AccountId> local,
            BooleanSupplier isCrowded) {
        this.isCrowded = isCrowded;
        this.positions = positions;
        this.peers = peers;
        this.local = local;
    }

    /** Lets the next listing begin soon. */
    void request() {
        isRequested.set(true);
    }

    /** Lists at once, and then from time to time. */
    Round round() {
        return Round.every(ReceiverLimits.LISTING_SOON, "positions", this::listIfDue);
    }

    private void listIfDue(Pass pass) {
        sinceListing = sinceListing.plus(ReceiverLimits.LISTING_SOON);
        if (!isCrowded.getAsBoolean()
                && (isRequested.getAndSet(false)
                        || sinceListing.compareTo(ReceiverLimits.BETWEEN_LISTINGS) >= 0)) {
            sinceListing = ReceiverLimits.BETWEEN_LISTINGS; // stays due if this listing fails
            pass.forEachOwn(positions.receiver().slices(), it -> positions.forEach(it, this::pass));
            sinceListing = Duration.ZERO;
        }
    }

    /** Passes an account to the node that it belongs to. */
    void pass(AccountId account) {
        if (!peers.belongsElsewhere(account)) {
            local.accept(account);
        } else if (!peers.resumeReceiver(positions.receiver().number(), account)) {
            request();
        }
    }
}
