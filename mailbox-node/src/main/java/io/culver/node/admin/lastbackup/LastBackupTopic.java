package io.culver.node.admin.lastbackup;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.round.Round;
import io.culver.node.frame.api.Topic;
import io.micrometer.core.instrument.Gauge;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Reports the {@link LastBackup} as a metric. */
public final class LastBackupTopic implements Topic {
    private static final Duration BETWEEN_READS = Duration.ofMinutes(5);

    private final Registry registry;
    private final Clock clock;

    /** Zero without a backup of known age, and not a number before the first read. */
    private volatile double seconds = Double.NaN;

    private LastBackupTopic(Registry registry, Clock clock) {
        this.registry = registry;
        this.clock = clock;
    }

    public static LastBackupTopic of(MailboxService core) {
        var topic = new LastBackupTopic(core.accounts().store().registry(), core.node().clock());
        Gauge.builder("culver_last_backup_timestamp_seconds", topic, it -> it.seconds)
                .register(core.node().meters());
        return topic;
    }

    @Override
    public List<Round> rounds() {
        return List.of(Round.every(BETWEEN_READS, "last-backup", _ -> read()));
    }

    private void read() {
        seconds =
                LastBackup.of(registry)
                        .filter(it -> it.isPast(clock.instant()))
                        .map(it -> (double) it.begun().getEpochSecond())
                        .orElse(0.0);
    }
}
