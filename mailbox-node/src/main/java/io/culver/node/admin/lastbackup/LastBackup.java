package io.culver.node.admin.lastbackup;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.MailException;
import io.culver.node.frame.api.Table;
import io.culver.storage.StoreBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** When the last whole backup of a store began. Rows of the registry. */
public record LastBackup(Instant begun) {
    private static final Logger log = LoggerFactory.getLogger(LastBackup.class);
    private static final String NAME = "backup";
    private static final String ON_STORES_DISK = "backup-on-same-disk";

    /** Cassandra's clock dates the backup of a cluster. */
    private static final Duration CLOCK_DIFFERENCE = Duration.ofHours(1);

    /** The last one that would outlast the store's disk. Absent before the first. */
    public static Optional<LastBackup> of(Registry registry) {
        return table(registry).findIfSound(NAME);
    }

    /** The last one that is not dated in the future, also if it is on the store's disk. */
    public static Optional<LastBackup> anywhere(Registry registry, Instant now) {
        return Stream.of(NAME, ON_STORES_DISK)
                .flatMap(it -> table(registry).findIfSound(it).stream())
                .filter(it -> it.isPast(now))
                .max(Comparator.comparing(LastBackup::begun));
    }

    /** If not, a wrong clock has dated it, and it may be of any age. */
    boolean isPast(Instant now) {
        return begun.isBefore(now.plus(CLOCK_DIFFERENCE));
    }

    /** Only logs a failure: a store that accepts no writes can still be backed up. */
    public void writeTo(Registry registry) {
        writeTo(registry, StoreBackup.Disk.OTHER);
    }

    /** The same for a backup that may be on the store's disk. */
    public void writeTo(Registry registry, StoreBackup.Disk disk) {
        String name = disk == StoreBackup.Disk.OTHER ? NAME : ON_STORES_DISK;
        try {
            table(registry).deleteIfDamaged(name);
            table(registry).put(name, this);
        } catch (MailException e) {
            log.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("Time of the backup was not stored; the metric shows an earlier one");
        }
    }

    private static Table<LastBackup> table(Registry registry) {
        return new Table<>(registry, CoreSections.STORE.at(), LastBackup.class);
    }
}
