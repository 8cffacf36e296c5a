package io.culver.node.backup;

import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.store.Store;
import io.culver.node.api.Topic;
import io.culver.node.objects.ObjectStorage;
import io.culver.storage.BackupExpiry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/**
 * Backups. Creating this topic prepares a store that was restored, so it comes before all others.
 */
public record BackupTopic(Store store, Optional<ObjectStorage> objects, Clock clock)
        implements Topic {
    public static BackupTopic of(MailboxService core, Optional<ObjectStorage> objects) {
        NodeEnvironment node = core.node();
        Store store = core.mail().store();
        new StoreStart(
                        store,
                        core.mail().owners(),
                        core.copy(),
                        core.threads(),
                        node.clock(),
                        node.random())
                .run();
        return new BackupTopic(store, objects, node.clock());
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
        return until;
    }
}
