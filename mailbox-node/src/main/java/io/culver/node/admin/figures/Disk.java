package io.culver.node.admin.figures;

import java.util.Optional;

/**
 * The disk of a mailbox node's data directory, in octets.
 *
 * @param node absent in a process with all roles
 * @param size 0 if it is unknown
 */
public record Disk(Optional<String> node, long free, long size) {
    /** As the alarm CulverDiskNearlyFull: a small disk refuses mail before it is 90 % full. */
    public boolean isNearlyFull() {
        long wanted = Math.max(size / 10, Math.clamp(size / 100 * 35, 200_000_000L, 500_000_000L));
        return size > 0 && free < wanted;
    }
}
