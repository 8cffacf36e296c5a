package io.culver.node.backup;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.Store;
import io.culver.model.MailException;
import io.culver.node.api.Topic;
import io.culver.node.lastbackup.LastBackup;
import io.culver.node.objects.ObjectStorage;
import io.culver.node.walk.AllAccounts;
import io.culver.storage.BackupExpiry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Backups, and the work after a restore. */
public record BackupTopic(
        Store store,
        Registry registry,
        Optional<ObjectStorage> objects,
        Clock clock,
        List<Round> rounds)
        implements Topic {
    private static final Logger log = LoggerFactory.getLogger(BackupTopic.class);

    /** Warns if the store is a copy. */
    public static BackupTopic of(
            MailboxService core,
            Optional<ObjectStorage> objects,
            Optional<Renewals> renewals,
            AllAccounts all) {
        try {
            core.copy()
                    .since()
                    .ifPresent(it ->
                            log.atWarn()
                                    .addKeyValue("since", it)
                                    .log("Store is a copy of a backup; " + StoreCopy.CONSEQUENCE));
        } catch (MailException _) {
            // A damaged row must not keep mail from being served. Those who need the mark retry.
        }
        return new BackupTopic(
                core.mail().store(),
                core.accounts().store().registry(),
                objects,
                core.node().clock(),
                renewals.stream().map(it -> new RenewalRound(it, all).round()).toList());
    }

    /**
     * Copies the embedded store. Returns until when the copy finds its objects, if it needs a
     * bucket.
     */
    public Optional<Instant> backUp(Path directory) {
        Instant begun = clock.instant();
        store.backup().writeTo(directory);
        Optional<Instant> until = objects.flatMap(it -> it.restorableUntil(begun));
        until.ifPresent(it -> BackupExpiry.write(directory, it));
        new LastBackup(begun).writeTo(registry);
        return until;
    }
}
