package io.culver.mailbox.handover;

import io.culver.model.AccountId;
import io.culver.proto.routing.Routes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes with which this one exchanges accounts. They are called concurrently, and failures are
 * skipped: an account that was not loaded ahead is loaded by its next command. Each {@code end} is
 * by {@link System#nanoTime}.
 */
public interface OtherNodes {
    /** The routes over all ready nodes, usually including this one. */
    Routes routes();

    /** This node's name in the routes; empty until it has reached itself. May block. */
    Optional<String> ownName();

    /** The answers of those nodes that give one. */
    List<Offer> offers(Set<String> nodes, String joining, int from, int to, long end);

    /** Has each node load its accounts. */
    void preload(Map<String, List<AccountId>> accounts, long end);

    /**
     * What a node has for one that joins.
     *
     * @param moving the accounts in use that move with the next step
     * @param accounts the number of all its accounts that are in use or watched
     * @param age for how long it has been running
     */
    record Offer(List<AccountId> moving, int accounts, Duration age) {}
}
