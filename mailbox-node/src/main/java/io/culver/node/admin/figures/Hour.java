package io.culver.node.admin.figures;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The installation in one hour. What was not measured is absent.
 *
 * @param accounts the last count, as is {@code storage}
 * @param storage the octets of all mail, as quotas count them
 * @param connections the most sessions that were seen at once
 * @param deliveries the messages that were stored for MTAs
 */
public record Hour(
        Instant begin,
        Optional<Long> accounts,
        Optional<Long> storage,
        Optional<Long> connections,
        Optional<Long> deliveries) {
    static Hour unknown(Instant begin) {
        return new Hour(
                begin, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    Hour plus(Hour later) {
        return new Hour(
                begin,
                later.accounts.or(this::accounts),
                later.storage.or(this::storage),
                Stream.concat(connections.stream(), later.connections.stream()).reduce(Math::max),
                Stream.concat(deliveries.stream(), later.deliveries.stream()).reduce(Long::sum));
    }
}
