package io.culver.standalone.backup;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.NodeCatalogue;
import io.culver.node.feature.backup.RestoredStore;
import io.culver.node.feature.bucket.ObjectStorage;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.transfer.grpc.AccountPartBatches;
import io.culver.storage.BackupExpiry;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.ClusterSurvey;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Reads one account out of a cluster's backup. A temporary Cassandra node opens the SSTables of all
 * nodes where they are, and reads only those parts that have the account.
 */
public final class AccountFromBackup {
    private final Path directory;
    private final CassandraProgram program;
    private final Progress progress;
    private final Manifest manifest;

    /**
     * What a pack may lack.
     *
     * @param messages those of the account that are damaged or missing
     * @param files damaged ones of the backup, which can hide any row of the account
     */
    public record Damage(long messages, int files) {
        public boolean exists() {
            return messages > 0 || files > 0;
        }
    }

    /** Fails unless the directory has a finished backup. */
    public AccountFromBackup(Path directory, CassandraProgram program, Progress progress)
            throws IOException {
        this.directory = directory;
        this.program = program;
        this.progress = progress;
        manifest = Manifest.of(directory);
    }

    /** Every change that was acknowledged before this time is in the backup. */
    public Instant begun() {
        return manifest.plan().begun();
    }

    /**
     * Fails unless the backup is of the expected cluster, or else of the configured one, if any.
     */
    public void requireCluster(Optional<CassandraConfig> config, Optional<String> expected) {
        if (expected.isPresent()) {
            manifest.requireCluster(expected.get(), expected);
        } else if (config.isPresent()) {
            try (var cluster = new ClusterSurvey(config.get())) {
                manifest.requireCluster(cluster.name(), expected);
            }
        }
    }

    /**
     * Writes the account as a pack.
     *
     * @param objects the buckets, which are only read
     */
    public Damage pack(
            LoginName login,
            OutputStream to,
            LongConsumer count,
            Optional<ObjectsConfig> objects,
            EncryptionConfig encryption,
            Optional<LaterKeys.Source> keysFrom)
            throws IOException, InterruptedException {
        Plan plan = manifest.plan();
        if (keysFrom.isEmpty()) {
            MasterKeysFile.requireKeys(directory, encryption);
        }
        BackupFiles files = BackupFiles.of(manifest, directory);
        if (objects.isEmpty() && BackupExpiry.read(directory).isPresent()) {
            throw new BackupException(
                    "old mail of this backup is in a bucket: give --config a file with culver.objects");
        }
        var _ = program.agent();
        List<String> damagedFiles = files.damageOfIndexes();
        damagedFiles.forEach(progress::step);
        progress.step("opening the backup of cluster '%s'".formatted(plan.cluster()));
        try (var node = new TemporaryCassandra(program, plan.partitioner())) {
            node.startWith(plan, files, plan.loadedTables());
            CassandraStore.Restoring opened =
                    CassandraStore.openToRestore(node.config(), encryption, plan.id());
            var damaged = new AtomicLong();
            Consumer<String> damage =
                    what -> {
                        damaged.incrementAndGet();
                        progress.step(login + ": " + what);
                    };
            try (Store store = opened.store();
                    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                // The pack gets the mark of this temporary store.
                ClusterSurvey.markOf(plan.schema()).ifPresent(store.marks()::raiseTo);
                if (keysFrom.isPresent()) {
                    takeKeys(keysFrom.get(), login, store, encryption);
                }
                var restored =
                        new RestoredStore(
                                objects.map(it -> withBuckets(store, it, threads)).orElse(store),
                                store.accounts(),
                                opened.rows(),
                                plan.begun(),
                                threads,
                                Clock.systemUTC(),
                                new SecureRandom());
                AccountPartBatches.pack(
                        to, count, out -> restored.read(login, NodeCatalogue.ALL, damage, out));
            }
            return new Damage(damaged.get(), damagedFiles.size());
        }
    }

    private void takeKeys(
            LaterKeys.Source source, LoginName login, Store store, EncryptionConfig encryption)
            throws IOException, InterruptedException {
        AccountId account = RestoredStore.find(store.accounts(), login).account();
        try (LaterKeys later = LaterKeys.open(source, directory, encryption, progress)) {
            later.giveTo(store, account);
        }
        if (store.encryption().orElseThrow().recovery().isLost(account)) {
            throw new BackupException("%s lacks the data key of %s", source.backup(), login);
        }
    }

    private static Store withBuckets(Store store, ObjectsConfig objects, Executor threads) {
        return new ObjectStorage(
                        ObjectEnvironment.of(
                                objects,
                                store,
                                Clock.systemUTC(),
                                new SecureRandom(),
                                _ -> {},
                                threads,
                                new SimpleMeterRegistry()))
                .store();
    }
}
