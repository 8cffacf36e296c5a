package io.culver.node.admin.lastbackup;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.MailException;
import io.culver.node.frame.api.Table;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** When the last whole backup of a store began. One row of the registry. */
public record LastBackup(Instant begun) {
    private static final Logger log = LoggerFactory.getLogger(LastBackup.class);
    private static final String NAME = "backup";

    /** Absent before the first backup. */
    public static Optional<LastBackup> of(Registry registry) {
        return table(registry).findIfSound(NAME);
    }

    /** Only logs a failure: a store that accepts no writes can still be backed up. */
    public void writeTo(Registry registry) {
        try {
            table(registry).deleteIfDamaged(NAME);
            table(registry).put(NAME, this);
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
