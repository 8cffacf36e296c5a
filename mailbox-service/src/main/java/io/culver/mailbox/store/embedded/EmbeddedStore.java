package io.culver.mailbox.store.embedded;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.embedded.EmbeddedAccountStore;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.encryption.StoreCipher;
import io.culver.storage.Disk;
import io.culver.storage.LostChanges;
import io.culver.storage.StoreLayout;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.EmbeddedBackup;
import io.culver.storage.embedded.EmbeddedConfig;
import io.culver.storage.embedded.FormatMarks;
import io.culver.storage.embedded.Recovery;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A store in a local directory, for one process at a time. */
public final class EmbeddedStore {
    private EmbeddedStore() {}

    /**
     * Opens the store, or creates it.
     *
     * @throws io.culver.storage.UnusableStoreException if another process has opened it, if a newer
     *     version wrote it, if it is damaged, or if its files cannot be read and written
     */
    public static Store open(EmbeddedConfig config) {
        return open(config, EncryptionConfig.NONE);
    }

    /** The same with the keys of an encrypted store. */
    public static Store open(EmbeddedConfig config, EncryptionConfig encryption) {
        var recovery = new Recovery(config.directory());
        return on(recovery.open(config), recovery, config, encryption);
    }

    /** Opens another process's store, or a backup, without changing any file. */
    public static Store openToRead(EmbeddedConfig config, EncryptionConfig encryption) {
        return on(Database.openToRead(config), LostChanges.NONE, config, encryption);
    }

    private static Store on(
            Database database,
            LostChanges recovery,
            EmbeddedConfig config,
            EncryptionConfig encryption) {
        var marks = new FormatMarks(config.directory());

        // No other process can share the store, so its id need not outlast this one.
        String id = "an embedded store (%s)".formatted(UUID.randomUUID());
        var logs = new EmbeddedAccountLog(database);
        var objects = new EmbeddedSnapshotStore(database);
        AccountStore accounts = EmbeddedAccountStore.in(database);
        var cipher =
                new StoreCipher(
                        encryption, accounts.registry(), logs, objects, marks::markEncrypted);
        return cipher.above(
                new Store(
                        logs,
                        objects,
                        new EmbeddedMessageStore(database, cipher),
                        new EmbeddedBlobStore(database),
                        new EmbeddedIndexManifests(database),
                        new EmbeddedParcelRows(database, marks),
                        new EmbeddedRetentionSettings(database),
                        new EmbeddedUidlPages(database),
                        new EmbeddedExpiryRows(database),
                        new EmbeddedLogPositions(database),
                        marks,
                        accounts,
                        new Disk(
                                () -> database.freeNow(ColumnFamily.CHUNK),
                                Optional.of(database.scrub()),
                                Optional.empty(),
                                database::condition),
                        new EmbeddedBackup(database, marks),
                        recovery,
                        Optional.empty(),
                        () -> new StoreLayout(StoreLayout.Kind.EMBEDDED, id, List.of()),
                        database::close));
    }

    /**
     * The damage for which a store is not opened until its operator accepts a loss, and what would
     * be lost, in words. Changes nothing.
     *
     * @throws io.culver.storage.UnusableStoreException if accepting a loss would not help
     */
    public static Optional<String> damage(Path directory) throws IOException {
        return new Recovery(directory).undecided();
    }

    /** Lets a store be opened without what is lost by its {@link #damage}. */
    public static void acceptLoss(Path directory) throws IOException {
        new Recovery(directory).accept();
    }
}
