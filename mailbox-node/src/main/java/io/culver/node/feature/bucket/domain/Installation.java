package io.culver.node.feature.bucket.domain;

import io.culver.mailbox.limits.ObjectLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What ties a store to its buckets.
 *
 * @param id is also in each bucket
 * @param buckets how many have received it
 * @param tokens the last random numbers that were written to the buckets, the latest last. A bucket
 *     with another one was used by another copy of the store
 * @param renewed when the latest was chosen
 * @param returns how often a return has begun
 * @param isCopy whether the store was restored from a backup, and has not adopted the buckets
 * @param keep how long unnamed objects stay, for commands that read the store without a node
 */
public record Installation(
        UUID id,
        int buckets,
        List<Long> tokens,
        Instant renewed,
        Direction direction,
        int returns,
        boolean hasDeletedRows,
        boolean hasSlimMetas,
        boolean isCopy,
        Duration keep) {
    public Installation {
        tokens = List.copyOf(tokens);
    }

    /** Which way mail goes. The store has the ordinal. */
    public enum Direction {
        TO_BUCKETS,
        RETURNING,
        RETURNED
    }

    public static Installation of(UUID id, Duration keep) {
        return new Installation(
                id,
                0,
                List.of(),
                Instant.EPOCH,
                Direction.TO_BUCKETS,
                0,
                false,
                false,
                false,
                keep);
    }

    public Installation withToken(long token, Instant now, Duration kept) {
        List<Long> last =
                Stream.concat(
                                tokens.stream()
                                        .skip(Math.max(0, tokens.size() + 1 - ObjectLimits.TOKENS)),
                                Stream.of(token))
                        .toList();
        return new Installation(
                id,
                buckets,
                last,
                now,
                direction,
                returns,
                hasDeletedRows,
                hasSlimMetas,
                isCopy,
                kept);
    }

    public Installation withBuckets(int count) {
        return new Installation(
                id,
                count,
                tokens,
                renewed,
                direction,
                returns,
                hasDeletedRows,
                hasSlimMetas,
                isCopy,
                keep);
    }

    public Installation withDirection(Direction next) {
        int begun = returns + (next == Direction.RETURNING ? 1 : 0);
        return new Installation(
                id,
                buckets,
                tokens,
                renewed,
                next,
                begun,
                hasDeletedRows && next != Direction.RETURNED,
                hasSlimMetas && next != Direction.RETURNED,
                isCopy,
                keep);
    }

    public Installation withDeletedRows(boolean slims) {
        return new Installation(
                id,
                buckets,
                tokens,
                renewed,
                direction,
                returns,
                true,
                hasSlimMetas || slims,
                isCopy,
                keep);
    }

    public Installation asCopy(boolean is) {
        return new Installation(
                id,
                buckets,
                tokens,
                renewed,
                direction,
                returns,
                hasDeletedRows,
                hasSlimMetas,
                is,
                keep);
    }

    /** Until when a backup that began at this time finds its objects; empty if it needs none. */
    public Optional<Instant> restorableUntil(Instant begun) {
        return hasDeletedRows ? Optional.of(begun.plus(keep)) : Optional.empty();
    }
}
