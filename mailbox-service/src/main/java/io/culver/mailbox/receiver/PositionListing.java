package io.culver.mailbox.receiver;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.model.AccountId;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the accounts that have a position, to find entries that no node has in memory: after a
 * crash, or a failure of the store. Nodes divide the slices as they do for sweeping.
 */
final class PositionListing {
    private static final Logger log = LoggerFactory.getLogger(PositionListing.class);

    private final StoredPositions positions;
    private final Peers peers;
    private final Consumer<AccountId> local;
    private final BooleanSupplier isCrowded;
    private final AtomicBoolean isRequested = new AtomicBoolean(true);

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

    /** Lists at once, and then from time to time, until {@code pause} throws. */
    void run(Pause pause) {
        Duration since = Duration.ZERO;
        try {
            while (true) {
                if (!isCrowded.getAsBoolean()
                        && (isRequested.getAndSet(false)
                                || since.compareTo(ReceiverLimits.BETWEEN_LISTINGS) >= 0)) {
                    since = Duration.ZERO;
                    list(pause);
                }
                pause.forAbout(ReceiverLimits.LISTING_SOON);
                since = since.plus(ReceiverLimits.LISTING_SOON);
            }
        } catch (CancellationException _) {
            // The node is stopping.
        }
    }

    private void list(Pause pause) {
        try {
            for (DirectorySlice slice :
                    positions.receiver().slices().stream()
                            .filter(peers.sweepShare().slices())
                            .toList()) {
                pause.forAbout(Duration.ZERO); // ends the listing if the node is stopping
                positions.forEach(slice, this::pass);
            }
        } catch (CancellationException end) {
            throw end;
        } catch (RuntimeException failure) {
            request();
            log.atWarn()
                    .addKeyValue("receiver", positions.receiver().number())
                    .setCause(failure)
                    .log("Accounts that a receiver waits for could not be listed; retrying");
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
