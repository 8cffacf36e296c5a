package io.culver.node.site.rescue;

import java.util.List;
import java.util.Optional;

/**
 * What a rescue has done for one account or record.
 *
 * @param renumbered messages that have a new UID, as they were moved or expunged at the former
 *     primary
 * @param lost what a copied account lacks
 * @param copied whether only the former primary had the account
 * @param remarks the revocations that were repeated, and the mail that was kept from other readers
 */
public record Rescued(
        String name,
        long messages,
        long renumbered,
        List<String> lost,
        Optional<String> failure,
        boolean copied,
        List<String> remarks) {
    boolean isNothing() {
        return messages == 0
                && renumbered == 0
                && lost.isEmpty()
                && failure.isEmpty()
                && !copied
                && remarks.isEmpty();
    }

    /** Keeps the list within its bound. A failure takes the place of a success. */
    void addTo(List<Rescued> named) {
        if (isNothing() || named.contains(this)) {
            return;
        }
        if (named.size() == RescueLimits.NAMED && failure.isPresent()) {
            named.reversed().stream()
                    .filter(it -> it.failure.isEmpty())
                    .findFirst()
                    .ifPresent(named::remove);
        }
        if (named.size() < RescueLimits.NAMED) {
            named.add(this);
        }
    }
}
