package io.culver.mailbox.store;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import org.junit.jupiter.api.Nested;

/** Runs all contracts on one store. The test of each adapter extends this and returns its store. */
public abstract class StoreContracts {
    protected abstract Store store();

    @Nested
    class Log extends AccountLogContract {
        @Override
        protected AccountLog log() {
            return store().accountLog();
        }
    }

    @Nested
    class Restarts extends RestartContract {
        @Override
        protected AccountLog log() {
            return store().accountLog();
        }
    }

    @Nested
    class Outlines extends OutlineContract {
        @Override
        protected AccountLog log() {
            return store().accountLog();
        }
    }

    @Nested
    class Snapshots extends SnapshotStoreContract {
        @Override
        protected SnapshotStore snapshots() {
            return store().snapshots();
        }
    }

    @Nested
    class Messages extends MessageStoreContract {
        @Override
        protected MessageStore messages() {
            return store().messages();
        }
    }

    @Nested
    class Blobs extends BlobStoreContract {
        @Override
        protected BlobStore blobs() {
            return store().blobs();
        }
    }

    @Nested
    class Contents extends ContentsContract {
        @Override
        protected Store store() {
            return StoreContracts.this.store();
        }
    }

    @Nested
    class Directory extends AccountDirectoryContract {
        @Override
        protected AccountDirectory directory() {
            return store().accounts().directory();
        }
    }

    @Nested
    class Credentials extends CredentialStoreContract {
        @Override
        protected CredentialStore credentials() {
            return store().accounts().credentials();
        }
    }

    @Nested
    class Rows extends RegistryContract {
        @Override
        protected Registry registry() {
            return store().accounts().registry();
        }
    }

    @Nested
    class Logins extends LoginHistoriesContract {
        @Override
        protected LoginHistories histories() {
            return store().accounts().logins();
        }
    }

    @Nested
    class Indexes extends IndexManifestsContract {
        @Override
        protected IndexManifests manifests() {
            return store().indexManifests();
        }
    }

    @Nested
    class Parcels extends ParcelRowsContract {
        @Override
        protected ParcelRows rows() {
            return store().parcels();
        }
    }

    @Nested
    class Grants extends GrantRecordsContract {
        @Override
        protected GrantRecords records() {
            return store().accounts().grants();
        }
    }

    @Nested
    class Sharing extends SharingRecordsContract {
        @Override
        protected SharingRecords records() {
            return store().accounts().sharing();
        }
    }

    @Nested
    class Retentions extends RetentionSettingsContract {
        @Override
        protected RetentionSettings settings() {
            return store().retentions();
        }
    }

    @Nested
    class UidlsOfPop3 extends UidlPagesContract {
        @Override
        protected UidlPages pages() {
            return store().uidls();
        }
    }

    @Nested
    class Positions extends LogPositionsContract {
        @Override
        protected LogPositions positions() {
            return store().positions();
        }
    }

    @Nested
    class Replacing extends ReplaceContract {
        @Override
        protected Store store() {
            return StoreContracts.this.store();
        }
    }

    @Nested
    class ConditionalStores extends UnchangedSinceContract {
        @Override
        protected Store store() {
            return StoreContracts.this.store();
        }
    }

    @Nested
    class Vanishing extends VanishedContract {
        @Override
        protected Store store() {
            return StoreContracts.this.store();
        }
    }

    @Nested
    class Metadata extends MetadataContract {
        @Override
        protected Store store() {
            return StoreContracts.this.store();
        }
    }

    @Nested
    class Quotas extends QuotaContract {
        @Override
        protected Store store() {
            return StoreContracts.this.store();
        }
    }

    @Nested
    class Origins extends OriginContract {
        @Override
        protected Store store() {
            return StoreContracts.this.store();
        }
    }

    @Nested
    class Past extends PastContract {
        @Override
        protected Store store() {
            return StoreContracts.this.store();
        }
    }
}
