package io.culver.mailbox.store;

import io.culver.accounts.store.AccountStore;
import io.culver.storage.Disk;
import io.culver.storage.LostChanges;
import io.culver.storage.StoreBackup;
import io.culver.storage.StoreLayout;
import io.culver.storage.StoreMarks;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The ports of one store: those of the mail, and those of the accounts. Closing it waits for the
 * calls that are under way and releases files and connections.
 *
 * @param encryption absent below the layer that encrypts
 * @param onClose closes what the ports share
 */
public record Store(
        AccountLog accountLog,
        SnapshotStore snapshots,
        MessageStore messages,
        BlobStore blobs,
        IndexManifests indexManifests,
        ParcelRows parcels,
        RetentionSettings retentions,
        UidlPages uidls,
        ExpiryRows expiries,
        LogPositions positions,
        StoreMarks marks,
        AccountStore accounts,
        Disk disk,
        StoreBackup backup,
        LostChanges lostChanges,
        Optional<Encryption> encryption,
        Supplier<StoreLayout> layout,
        Runnable onClose)
        implements AutoCloseable {

    /** False if this process encrypts nothing. Reads nothing. */
    public boolean hasMasterKeys() {
        return encryption.filter(it -> !it.masterKeys().isEmpty()).isPresent();
    }

    /** The same store, with messages read through other ports. */
    public Store withContents(MessageStore metas, BlobStore octets) {
        return copy(accountLog, metas, octets);
    }

    /** The same store, with the logs read through another port. */
    public Store withLog(AccountLog other) {
        return copy(other, messages, blobs);
    }

    /** A copy with these values; the others stay. */
    private Store copy(AccountLog accountLog, MessageStore messages, BlobStore blobs) {
        return new Store(
                accountLog,
                snapshots,
                messages,
                blobs,
                indexManifests,
                parcels,
                retentions,
                uidls,
                expiries,
                positions,
                marks,
                accounts,
                disk,
                backup,
                lostChanges,
                encryption,
                layout,
                onClose);
    }

    @Override
    public void close() {
        onClose.run();
    }
}
