package io.culver.standalone.backup;

import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.standalone.log.QuietLog;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.embedded.BackupCheck;
import io.culver.storage.embedded.EmbeddedConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

/**
 * The key rows of a backup of either store, which are read where they are. For a cluster's backup,
 * a temporary Cassandra opens only the registry. Thread-safe.
 */
public final class BackupKeys implements AutoCloseable {
    private static final String TABLE = "registry";

    private final Store store;
    private final Runnable end;
    private final KeyRows rows;

    private BackupKeys(Store store, Runnable end) {
        this.store = store;
        this.end = end;
        rows = new KeyRows(store.accounts().registry(), MasterKeys.NONE, new SecureRandom());
    }

    /**
     * Fails unless the directory is a finished backup.
     *
     * @param isExact whether a damaged file, which can hide rows, is a reason to fail
     */
    public static BackupKeys open(
            Path backup, CassandraProgram program, boolean isExact, Progress progress)
            throws IOException, InterruptedException {
        if (new BackupCheck(backup).isEmbedded()) {
            return ofEmbedded(backup);
        }
        Manifest manifest = Manifest.of(backup);
        BackupFiles files = BackupFiles.of(manifest, backup);
        var _ = program.agent();
        List<String> damage = files.damageOf(TABLE);
        if (isExact && !damage.isEmpty()) {
            throw new BackupException("%s", damage.getFirst());
        }
        damage.forEach(progress::step);
        progress.step("reading the keys of " + backup);
        var node = new TemporaryCassandra(program, manifest.plan().partitioner());
        // Its lines about a new keyspace would seem to be about the running store.
        try (var _ = new QuietLog()) {
            node.startWith(manifest.plan(), files, List.of(TABLE));
            return new BackupKeys(
                    CassandraStore.openToRestore(
                                    node.config(), EncryptionConfig.NONE, manifest.plan().id())
                            .store(),
                    node::close);
        } catch (IOException | InterruptedException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    static BackupKeys ofEmbedded(Path backup) {
        return new BackupKeys(
                EmbeddedStore.openToRead(EmbeddedConfig.in(backup), EncryptionConfig.NONE),
                () -> {});
    }

    public KeyRows rows() {
        return rows;
    }

    /** When the store had last been restored and adopted; the epoch if never. */
    Instant era() {
        return StoreCopy.of(store, Clock.systemUTC()).lastLoss().orElse(Instant.EPOCH);
    }

    @Override
    public void close() {
        try {
            store.close();
        } finally {
            end.run();
        }
    }
}
