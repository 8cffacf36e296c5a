package io.culver.node.frame.api;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.Octets;
import io.culver.model.Release;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Keeps the index of a list complete. Nodes of earlier releases write only the list, so the index
 * is not used beside them, and is filled again after each start. Thread-safe.
 */
public final class ListIndex {
    private static final Duration PERIOD = Duration.ofSeconds(20);

    private final Registry registry;
    private final Peers peers;
    private final Release since;
    private final Registry.Row complete;
    private final Consumer<Runnable> filling;
    private boolean isFilled;

    /**
     * Reads nothing yet.
     *
     * @param since a release from which on all write the index
     * @param filling adds what the index lacks, and calls its argument between steps
     */
    public ListIndex(
            String name,
            Release since,
            Registry registry,
            Peers peers,
            Consumer<Runnable> filling) {
        this.registry = registry;
        this.peers = peers;
        this.since = since;
        this.filling = filling;
        complete =
                new Registry.Row(CoreSections.STORE.at().text(), name, Octets.wrap(new byte[] {1}));
    }

    /** If not, callers read the whole list. */
    public boolean isComplete() {
        return peers.allRun(since) && isMarked();
    }

    private boolean isMarked() {
        return registry.find(complete.section(), complete.name()).isPresent();
    }

    public Round round() {
        return Round.every(PERIOD, complete.name(), this::pass);
    }

    private void pass(Pass pass) {
        if (peers.hasNodeBefore(since)) {
            isFilled = false;
            if (isMarked()) {
                registry.delete(complete);
            }
        } else if (!isFilled && peers.allRun(since) && pass.leads()) {
            filling.accept(pass::giveWay);
            isFilled = isMarked() || registry.add(complete);
        }
    }
}
