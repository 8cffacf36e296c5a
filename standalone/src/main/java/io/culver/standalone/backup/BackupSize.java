package io.culver.standalone.backup;

import java.io.IOException;
import java.nio.file.Path;

/**
 * How much mail a finished backup has.
 *
 * @param accounts zero if the backup does not say
 */
record BackupSize(long accounts, long octets) {
    /** The files of a store that is nearly empty vary by this much. */
    private static final long NOISE = 1 << 20;

    /** Nothing, if its manifest cannot be read. */
    static BackupSize of(Path backup) throws IOException {
        try {
            return new BackupSize(AccountCount.read(backup), Manifest.of(backup).octets());
        } catch (BackupException _) {
            return new BackupSize(0, 0);
        }
    }

    /** Accounts count too, as the mail itself may be in a bucket. */
    boolean isFarLargerThan(BackupSize other) {
        return accounts > 2 * other.accounts || octets > 2 * other.octets + NOISE;
    }

    BackupSize max(BackupSize other) {
        return new BackupSize(Math.max(accounts, other.accounts), Math.max(octets, other.octets));
    }

    String text() {
        return "%s accounts and %s MiB".formatted(accounts, octets >> 20);
    }
}
