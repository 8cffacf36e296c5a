package io.culver.node.feature.backup;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.Store;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.node.feature.bucket.ObjectStorage;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.storage.BackupExpiry;
import io.culver.storage.StoreBackup;
import io.culver.storage.WrittenBackup;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Backups, and the work after a restore. */
public record BackupTopic(
        Store store,
        Registry registry,
        Optional<ObjectStorage> objects,
        Clock clock,
        StoreCopy copy,
        List<Round> rounds)
        implements Topic {

    public static BackupTopic of(
            MailboxService core,
            Optional<ObjectStorage> objects,
            Optional<Renewals> renewals,
            AllAccounts all) {
        List<Round> rounds = new ArrayList<>();

        renewals.ifPresent(it -> rounds.add(new RenewalRound(it, all).round()));
        rounds.add(new CopyReport(core.copy(), core.node().meters()).round());
        return new BackupTopic(
                core.mail().store(),
                core.accounts().store().registry(),
                objects,
                core.node().clock(),
                core.copy(),
                List.copyOf(rounds));
    }

    /** Refuses an operation that could destroy what a lost legal hold has kept. */
    public void check(Operation<?, ?> operation, Caller caller) {
        boolean destroys = operation.deletesForGood() && !operation.defersDeletion();
        if (destroys && !caller.isOperator() && copy.mayLackHolds()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "This store was restored: until a week after its adoption, only a command on its machines deletes for good");
        }
    }

    /** Copies the embedded store. */
    public WrittenBackup backUp(Path directory) {
        Instant begun = clock.instant();
        StoreBackup.Disk disk = store.backup().writeTo(directory);
        Optional<Instant> until = objects.flatMap(it -> it.restorableUntil(begun));
        until.ifPresent(it -> BackupExpiry.write(directory, it));
        new LastBackup(begun).writeTo(registry, disk);
        return new WrittenBackup(disk, until);
    }
}
