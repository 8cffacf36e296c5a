package io.culver.mailbox.store.cassandra;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.cassandra.CassandraAccountStore;
import io.culver.accounts.store.cassandra.LoadedNames;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.encryption.StoreCipher;
import io.culver.storage.Disk;
import io.culver.storage.LostChanges;
import io.culver.storage.StoreBackup;
import io.culver.storage.cassandra.CassandraCluster;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.KeyspaceMarks;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Optional;
import java.util.UUID;

/** A store in a keyspace of a Cassandra cluster, shared by any number of processes. */
public final class CassandraStore {

    private CassandraStore() {}

    /** Opens the store, and fails as {@link CassandraCluster#open}. */
    public static Store open(
            CassandraConfig config, OpenTelemetry telemetry, MeterRegistry meters) {
        return open(config, EncryptionConfig.NONE, telemetry, meters);
    }

    /** The same with the keys of an encrypted store. */
    public static Store open(
            CassandraConfig config,
            EncryptionConfig encryption,
            OpenTelemetry telemetry,
            MeterRegistry meters) {
        return CassandraCluster.open(
                config, telemetry, meters, client -> storeOn(client, encryption));
    }

    /**
     * As {@link #open}, for a server, which also {@linkplain CqlClient#startProbes probes} the
     * nodes.
     */
    public static Store openToServe(
            CassandraConfig config,
            EncryptionConfig encryption,
            OpenTelemetry telemetry,
            MeterRegistry meters) {
        return CassandraCluster.open(
                config,
                telemetry,
                meters,
                client -> probed(client, storeOn(client, encryption, onlyDatacenter(config))));
    }

    private static Optional<String> onlyDatacenter(CassandraConfig config) {
        return Optional.of(config.localDatacenter())
                .filter(_ -> !config.risks().severalDatacenters());
    }

    private static Store probed(CqlClient client, Store store) {
        client.startProbes();
        return store;
    }

    /** Opens the store as {@link CassandraCluster#openToRead} does. */
    public static Store openToRead(CassandraConfig config, EncryptionConfig encryption) {
        return CassandraCluster.openToRead(config, client -> storeOn(client, encryption));
    }

    /** A store into which a backup is restored. */
    public record Restoring(Store store, LoadedRows rows) {}

    /** Opens the store as {@link CassandraCluster#openToRestore} does. */
    public static Restoring openToRestore(
            CassandraConfig config, EncryptionConfig encryption, UUID backup) {
        Store store =
                CassandraCluster.openToRestore(
                        config, backup, client -> storeOn(client, encryption));
        return new Restoring(store, store.accountLog().loadedRows().orElseThrow());
    }

    private static LoadedRows loadedRows(CqlClient client) {
        var names = new LoadedNames(client);
        return new CassandraLoadedRows(client, names::claimAll, names::record);
    }

    /** The store on a keyspace that was opened before. */
    public static Store storeOn(CqlClient client, EncryptionConfig encryption) {
        return storeOn(client, encryption, Optional.empty());
    }

    private static Store storeOn(
            CqlClient client, EncryptionConfig encryption, Optional<String> datacenter) {
        var metas = new MessageMetaTable(client);
        var blobs = new CassandraBlobStore(new BlobChunkTable(client), metas, true);
        var marks = new KeyspaceMarks(client, datacenter);
        String id = client.readStoreId();
        UUID randomId = client.readRandomId();
        AccountStore accounts = CassandraAccountStore.on(client);
        var times = new SettingTimes(accounts.registry(), client::timestamp);
        var logs = new CassandraAccountLog(new AccountLogTable(client), () -> loadedRows(client));
        var objects = new CassandraSnapshotStore(new AccountObjectTable(client));
        var cipher =
                new StoreCipher(
                        encryption, accounts.registry(), logs, objects, marks::markEncrypted);
        return cipher.above(
                new Store(
                        logs,
                        objects,
                        new CassandraMessageStore(client, metas, blobs, cipher),
                        blobs,
                        new IndexManifestTable(client),
                        new ParcelTable(client),
                        new RetentionTable(client, times),
                        new UidlTable(client, times),
                        new ExpiryTable(client, times),
                        new LogPositionTable(client),
                        marks,
                        accounts,
                        new Disk(() -> {}, Optional.empty(), Optional.of(client.compaction())),
                        StoreBackup.NONE,
                        LostChanges.NONE,
                        Optional.empty(),
                        () -> client.layout(id, randomId),
                        client::close));
    }
}
