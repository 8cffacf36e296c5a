package io.culver.node.feature.standby.rescue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a rescue has done for one account or record.
 *
 * @param renumbered messages that have a new UID, as they were moved or expunged at the former
 *     primary
 * @param lost the kinds of changes that are not repeated, and what a copied account lacks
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

    /** With a later report. Only one stage counts messages, and a node may repeat its report. */
    Rescued and(Rescued later) {
        return new Rescued(
                name,
                Math.max(messages, later.messages),
                Math.max(renumbered, later.renumbered),
                union(lost, later.lost),
                failure.or(later::failure),
                copied || later.copied,
                union(remarks, later.remarks));
    }

    private static List<String> union(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }
}
