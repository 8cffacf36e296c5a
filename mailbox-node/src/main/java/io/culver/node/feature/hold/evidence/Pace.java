package io.culver.node.feature.hold.evidence;

import io.culver.file.Volume;
import io.culver.model.MailError;
import io.culver.model.MailException;

/**
 * Reports the progress of a run, at which it can be stopped, and ends it before the disk is full.
 */
final class Pace {
    private final Volume disk;
    private final Runnable report;
    private long steps;
    private long octets;

    Pace(Volume disk, Runnable report) {
        this.disk = disk;
        this.report = report;
    }

    /** Counts a message or an entry. */
    void step() {
        if (++steps >= EvidenceLimits.STEP) {
            check();
        }
    }

    void count(byte[] written) {
        octets += written.length;
        if (octets >= EvidenceLimits.STEP_OCTETS) {
            check();
        }
    }

    /** Fails with {@code LIMIT}. */
    void check() {
        steps = 0;
        octets = 0;
        long reserved = Math.max(EvidenceLimits.RESERVED_OCTETS, disk.reserve());
        if (disk.free() < reserved) {
            throw new MailException(
                    MailError.LIMIT,
                    "the disk of the mailbox node has no room for this, as %s MiB must stay free: free some, and repeat it"
                            .formatted(reserved >> 20));
        }
        report.run();
    }
}
