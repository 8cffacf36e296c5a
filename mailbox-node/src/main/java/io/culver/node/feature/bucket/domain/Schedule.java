package io.culver.node.feature.bucket.domain;

import java.time.Instant;

/**
 * When work is due for an account. Only saves reads: any visit does what is left.
 *
 * @param audited when its objects were last looked for in the buckets
 * @param scanned lower email ids were checked for contents that are in no mailbox
 */
public record Schedule(Instant due, Instant audited, long scanned) {
    public static final Schedule NEW = new Schedule(Instant.EPOCH, Instant.EPOCH, 0);
}
