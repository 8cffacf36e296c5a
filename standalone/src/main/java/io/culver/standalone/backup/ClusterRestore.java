package io.culver.standalone.backup;

import io.culver.file.PrivateFiles;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.model.LoginName;
import io.culver.node.admin.encryption.EncryptionStart;
import io.culver.node.feature.backup.RestoredStore;
import io.culver.storage.Succession;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.ClusterSurvey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToLongFunction;
import java.util.stream.Gatherers;

/**
 * Loads a backup into a keyspace that Culver has never used. No service can use the keyspace before
 * all is loaded, and until then the restore can be repeated.
 */
public final class ClusterRestore {
    /** SSTables that one run of the loader opens: it keeps a summary of each in memory. */
    static final int SSTABLES_AT_ONCE = 500;

    private static final int LOADERS = 4;

    private final CassandraConfig config;
    private final EncryptionConfig encryption;
    private final Path directory;
    private final String loader;
    private final Progress progress;

    /**
     * The outcome.
     *
     * @param begun every change that was acknowledged before this time is restored
     * @param cut the accounts whose logs were cut at a gap
     * @param damaged the accounts that cannot be opened
     * @param missing by how many they are fewer than just before the backup
     * @param closed the accounts for which the later backup has no key
     */
    public record Result(
            Instant begun, long accounts, long cut, long damaged, long missing, long closed) {}

    /**
     * Changes nothing yet.
     *
     * @param loader the program {@code sstableloader} with its options, as a line of the shell
     */
    public ClusterRestore(
            CassandraConfig config,
            EncryptionConfig encryption,
            Path directory,
            String loader,
            Progress progress) {
        this.encryption = encryption;
        this.config = config;
        this.directory = directory;
        this.loader = loader;
        this.progress = progress;
    }

    /**
     * Checks everything before it changes anything.
     *
     * @param cluster the name of the backup's cluster, if it is not that of this one
     * @param remote absent if this machine reads the files, and not the nodes
     */
    public Result run(
            Optional<String> cluster,
            Optional<NodeCommands> remote,
            Optional<LaterKeys.Source> keysFrom)
            throws IOException, InterruptedException {
        Manifest manifest = Manifest.of(directory);
        if (keysFrom.isEmpty()) {
            MasterKeysFile.requireKeys(directory, encryption);
            return run(manifest, manifest.plan().id(), cluster, remote, _ -> 0);
        }
        // The keyspace then has other keys, so no restore with other options may continue this one.
        String both =
                manifest.plan().id()
                        + " "
                        + LaterKeys.planOf(keysFrom.get().backup(), directory).id();
        UUID id = UUID.nameUUIDFromBytes(both.getBytes(StandardCharsets.US_ASCII));
        checkCluster(manifest, id, cluster);
        try (LaterKeys later = LaterKeys.open(keysFrom.get(), directory, encryption, progress)) {
            return run(manifest, id, cluster, remote, it -> later.giveTo(it, progress));
        }
    }

    /**
     * @param id marks the keyspace until all is loaded
     * @param takeKeys returns the number of accounts that lack theirs
     */
    private Result run(
            Manifest manifest,
            UUID id,
            Optional<String> cluster,
            Optional<NodeCommands> remote,
            ToLongFunction<Store> takeKeys)
            throws IOException, InterruptedException {
        Plan plan = manifest.plan();
        BackupFiles files = BackupFiles.of(manifest, directory);
        checkCluster(manifest, id, cluster);
        warnOfFaults();
        Optional<ReadingNodes> nodes = remote.map(it -> ReadingNodes.of(config, it, progress));
        checkLoaderAndFiles(manifest, files, nodes);
        checkCluster(manifest, id, cluster); // that may have taken hours

        CassandraStore.Restoring target = CassandraStore.openToRestore(config, encryption, id);
        var count = new Count();
        try (Store store = target.store();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            keepTombstones(plan, true);
            if (nodes.isPresent()) {
                nodes.get().load(plan, files, config.keyspace(), Loader.of(loader, config));
            } else {
                load(plan, files);
            }
            keepTombstones(plan, false);
            copyMarks(plan, store);
            count.closed = takeKeys.applyAsLong(store);
            // Marks an encrypted keyspace before an earlier version can open it.
            EncryptionStart.run(store, false, plan.begun(), new SecureRandom());
            progress.step("checking the names of all accounts");
            new RestoredStore(
                            store,
                            store.accounts(),
                            target.rows(),
                            plan.begun(),
                            threads,
                            Clock.systemUTC(),
                            new SecureRandom())
                    .repairAll(manifest.deletions(), () -> open(id), count);
        }
        long missing =
                AccountCount.read(directory)
                        - manifest.deleted().size()
                        - count.accounts
                        - count.damaged
                        - count.keyless;
        return new Result(
                plan.begun(),
                count.accounts,
                count.cut,
                count.damaged,
                Math.max(0, missing),
                count.closed);
    }

    private void copyMarks(Plan plan, Store store) throws IOException {
        if (ClusterSurvey.hasHolds(plan.schema())) {
            store.marks().markHolds();
        }
        ClusterSurvey.markOf(plan.schema()).ifPresent(store.marks()::raiseTo);
        Succession succession = store.marks().succession();
        StoreIdFile.read(directory)
                .ifPresent(it -> succession.nameParent(it.toString(), plan.keyspace()));
    }

    private void open(UUID id) {
        try (var survey = new ClusterSurvey(config)) {
            survey.finishRestore(id);
        }
        progress.step(
                "Culver can be started now; if this command stops, the mailbox nodes finish its work");
        progress.step("checking the logs of all accounts");
    }

    private void checkLoaderAndFiles(
            Manifest manifest, BackupFiles files, Optional<ReadingNodes> nodes)
            throws IOException, InterruptedException {
        String trying = "trying the loader, which --loader names,";
        if (nodes.isPresent()) {
            nodes.get().tryOnAll(trying, loader + " --help");
            nodes.get().check(files);
        } else {
            Shell.run(trying, loader + " --help");
            progress.step("checking the backup");
            files.checkContents(progress.counting("checked", manifest.octets()));
        }
    }

    private void checkCluster(Manifest manifest, UUID id, Optional<String> expected) {
        Plan plan = manifest.plan();
        try (var cluster = new ClusterSurvey(config)) {
            var _ = cluster.members(); // all are up
            cluster.requireProtectedStreams();
            manifest.requireCluster(cluster.name(), expected);
            Optional<UUID> restoring = cluster.restoring();
            if (restoring.filter(it -> !it.equals(id)).isPresent()) {
                throw new BackupException(
                        "keyspace %s has parts of another backup, or keys of another: finish that restore, or drop the keyspace",
                        config.keyspace());
            }
            if (restoring.isEmpty() && !cluster.schemaVersions().isEmpty()) {
                throw new BackupException(
                        "keyspace %s is in use, or Culver has used it: set culver.cassandra.keyspace to a new one",
                        config.keyspace());
            }
            if (!cluster.partitioner().equals(plan.partitioner())) {
                throw new BackupException(
                        "the backup needs a cluster with the partitioner %s", plan.partitioner());
            }
            if (cluster.now()
                    .isBefore(plan.begun())) { // new rows would lose against the restored ones
                throw new BackupException(
                        "Cassandra's clock shows %s, and the backup is of %s: set the clock",
                        cluster.now(), plan.begun());
            }
        }
    }

    /** A restore is urgent, so it continues on nodes on which a new keyspace is refused. */
    private void warnOfFaults() {
        try (var cluster = new ClusterSurvey(config)) {
            cluster.checkNodes(true).forEach(it -> progress.step("WARNING: " + it));
        }
    }

    /** A tombstone that is dropped before its row has arrived would let the row live again. */
    private void keepTombstones(Plan plan, boolean keeps) {
        try (var survey = new ClusterSurvey(config)) {
            survey.keepTombstones(plan.loadedTables(), keeps);
        }
    }

    private void load(Plan plan, BackupFiles files) throws IOException {
        Path links = Files.createTempDirectory("culver-restore-");
        try {
            List<Job> jobs = new ArrayList<>();
            for (String table : plan.loadedTables()) {
                List<List<List<Path>>> parts =
                        files.sstables(table).stream()
                                .gather(Gatherers.windowFixed(SSTABLES_AT_ONCE))
                                .toList();
                for (int i = 0; i < parts.size(); i++) {
                    List<List<Path>> part = parts.get(i);
                    Path place =
                            links.resolve(Integer.toString(jobs.size()))
                                    .resolve(config.keyspace())
                                    .resolve(table);
                    String what =
                            parts.size() == 1
                                    ? "loading " + table
                                    : "loading %s, part %s of %s"
                                            .formatted(table, i + 1, parts.size());
                    jobs.add(() -> load(what, part, place));
                }
            }
            Job.runAll(jobs, LOADERS);
        } finally {
            PrivateFiles.deleteDirectory(links);
        }
    }

    private void load(String what, List<List<Path>> sstables, Path place)
            throws IOException, InterruptedException {
        progress.step(what);
        var streamed = new StreamedFiles(BackupFiles.link(sstables, place));
        Loader call = Loader.of(loader, config);
        Shell.run(
                what,
                call.line() + " " + Shell.quote(place),
                call.input(),
                StreamedFiles.LIST,
                streamed);
        streamed.requireAll(what);
        PrivateFiles.deleteDirectory(place);
    }

    private final class Count implements RestoredStore.Listener {
        private long accounts;
        private long cut;
        private long damaged;
        private long keyless;

        /** Those that the later backup has no key for, which have been named. */
        private long closed;

        /** Shredded accounts are the expected result of taking later keys, and no failure. */
        @Override
        public void lacksKey(LoginName login) {
            if (keyless < closed) {
                keyless++;
            } else {
                RestoredStore.Listener.super.lacksKey(login);
            }
        }

        @Override
        public void restored(LoginName login, boolean isCut) {
            accounts++;
            cut += isCut ? 1 : 0;
            progress.meanwhile("accounts so far: " + accounts);
        }

        @Override
        public void damaged(LoginName login, String cause) {
            damaged++;
            progress.step("account %s is damaged: %s".formatted(login, cause));
        }
    }
}
