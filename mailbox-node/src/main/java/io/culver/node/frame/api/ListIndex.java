package io.culver.node.frame.api;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.Octets;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Keeps the index of a list complete. It is filled after each start, as a store may come from a
 * release that wrote only the list. Thread-safe.
 */
public final class ListIndex {
    private static final Duration PERIOD = Duration.ofSeconds(20);

    private final Registry registry;

    private final Registry.Row complete;
    private final Consumer<Runnable> filling;
    private boolean isFilled;

    /**
     * Reads nothing yet.
     *
     * @param filling adds what the index lacks, and calls its argument between steps
     */
    public ListIndex(String name, Registry registry, Consumer<Runnable> filling) {
        this.registry = registry;

        this.filling = filling;
        complete =
                new Registry.Row(CoreSections.STORE.at().text(), name, Octets.wrap(new byte[] {1}));
    }

    /** If not, callers read the whole list. */
    public boolean isComplete() {
        return registry.find(complete.section(), complete.name()).isPresent();
    }

    public Round round() {
        return Round.every(PERIOD, complete.name(), this::pass);
    }

    private void pass(Pass pass) {
        if (!isFilled && pass.leads()) {
            filling.accept(pass::giveWay);
            isFilled = isComplete() || registry.add(complete);
        }
    }
}
