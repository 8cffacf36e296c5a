package io.culver.node.feature.bucket.domain;

import io.culver.mailbox.limits.ObjectLimits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The waiting times of object storage. None is negative.
 *
 * @param after the age of mail that moves
 * @param settle from writing an object until it is read back; a bucket may lose it before
 * @param deleteAfter from then until rows are deleted
 * @param abandon after which work that a node has begun is taken over
 * @param keep how long an object stays that nothing names any more; backups need it
 * @param audit between two lists of the buckets
 * @param round between two rounds over the accounts
 */
public record ObjectTimes(
        Duration after,
        Duration settle,
        Duration deleteAfter,
        Duration abandon,
        Duration keep,
        Duration audit,
        Duration round) {
    /** Longer than mail is kept, and short enough to calculate with. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    public ObjectTimes {
        if (Stream.of(after, settle, deleteAfter, abandon, keep, audit, round)
                .anyMatch(it -> it.isNegative() || it.compareTo(LONGEST) > 0)) {
            throw new IllegalArgumentException("times must be from 0s to 36500d");
        }
    }

    /**
     * How long others leave the deletion of rows to the node that has begun it. That node stops
     * after half of this time.
     */
    public Duration lease() {
        return Collections.max(List.of(abandon, ObjectLimits.LEAST_LEASE));
    }

    /** How long a large message waits for further ones. */
    public Duration early() {
        return Collections.min(List.of(after, ObjectLimits.EARLY));
    }
}
