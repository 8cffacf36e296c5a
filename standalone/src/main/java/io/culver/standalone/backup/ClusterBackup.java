package io.culver.standalone.backup;

import io.culver.accounts.store.Deletion;
import io.culver.file.PrivateFiles;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.node.feature.backup.DeletionsMeanwhile;
import io.culver.node.feature.bucket.access.ParcelRecords;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.storage.BackupExpiry;
import io.culver.storage.UnusableStoreException;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.ClusterSurvey;
import io.culver.storage.cassandra.ClusterSurvey.Member;
import io.culver.storage.codec.MasterKeys;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Takes a backup of a cluster while users work: snapshots of all nodes, table by table in the order
 * of the {@link Plan}, copied into one directory or to {@link SharedStorage}.
 */
public final class ClusterBackup {
    private static final String PLAN = "plan.json";

    /** Nodes that take a snapshot at the same time. */
    private static final int SNAPSHOTS_AT_ONCE = 64;

    /** Nodes that send their files at the same time. */
    private static final int COPIES_AT_ONCE = 8;

    private final CassandraConfig config;
    private final Path directory;
    private final Progress progress;

    /**
     * What a backup knows before its first snapshot.
     *
     * @param deleted all records of deleted accounts
     * @param returns how often a return from the bucket has begun
     */
    record Beginning(Plan plan, List<StoredDeletion> deleted, int returns) {}

    /** What the store has recorded at one moment. */
    private record Recorded(
            List<Deletion> deleted, Optional<Installation> objects, Optional<KeyChain> keys) {
        int returns() {
            return objects.map(Installation::returns).orElse(0);
        }
    }

    public ClusterBackup(CassandraConfig config, Path directory, Progress progress) {
        this.config = config;
        this.directory = directory.toAbsolutePath();
        this.progress = progress;
    }

    /**
     * Takes the backup. After a failure, the directory is deleted.
     *
     * @return the time before which every acknowledged change is in it
     */
    public Instant take(NodeCommands commands) throws IOException {
        Beginning beginning = begin();
        Plan plan = beginning.plan();
        try {
            snapshot(plan, commands);
            DeletionsMeanwhile deletions = afterSnapshots(beginning);
            checkRoom(plan, commands);
            copy(plan, commands);
            return finish(new BackupFiles(plan, directory), plan, deletions);
        } catch (IOException | RuntimeException e) {
            PrivateFiles.deleteDirectory(directory);
            throw e;
        } finally {
            clear(plan, commands);
        }
    }

    /**
     * Takes a backup whose files the nodes copy and check. Its directory must be the storage's
     * {@link SharedStorage#next}. Returns the same as {@link #take}.
     */
    public Instant takeShared(NodeCommands commands, SharedStorage storage) throws IOException {
        Beginning beginning = begin();
        Plan plan = beginning.plan();
        var copy = new SharedCopy(plan, directory, commands, progress);
        try {
            storage.requireSameStore(plan, StoreIdFile.read(directory).orElseThrow());
            storage.makeNewest(directory);
            copy.begin();
            DeletionsMeanwhile deletions;
            try {
                snapshot(plan, commands);
                deletions = afterSnapshots(beginning);
                copy.copy();
            } finally {
                clear(plan, commands);
            }
            progress.step("checking the lists");
            var files = new BackupFiles(plan, directory);
            Manifest manifest = Manifest.of(plan, files.checkPresence(), deletions);
            files.checkDuration();
            return declareWhole(manifest.shared());
        } finally {
            copy.end();
        }
    }

    private void snapshot(Plan plan, NodeCommands commands) throws IOException {
        progress.step("backing up the keyspace " + config.keyspace());
        for (int step = 1; step <= Plan.STEPS; step++) {
            int number = step;
            progress.step("snapshots, step %s of %s".formatted(step, Plan.STEPS));
            onAll(
                    plan,
                    SNAPSHOTS_AT_ONCE,
                    node -> run("the snapshot", node, commands.snapshot(plan, node, number)));
        }
    }

    /** Begins a backup, and returns the script by which the operator takes it. */
    public List<String> script(NodeCommands commands, List<String> finish) throws IOException {
        Beginning beginning = begin();
        Plan plan = beginning.plan();
        JsonFiles.write(directory.resolve(PLAN), beginning);
        List<String> lines = new ArrayList<>();
        lines.add(
                "# Nothing is copied yet. Run these lines, or give --on to have them run. Those of one step may run at the same time.");
        lines.add(
                "# The last snapshot must be taken before "
                        + plan.begun()
                                .plus(BackupLimits.SNAPSHOT_TIME)
                                .truncatedTo(ChronoUnit.SECONDS)
                        + ".");
        lines.add("set -e");
        for (int step = 1; step <= Plan.STEPS; step++) {
            lines.add("# Step %s: snapshots, on all nodes before the next step".formatted(step));
            for (Member node : plan.nodes()) {
                lines.add(NodeCommands.checked(commands.snapshot(plan, node, step)));
            }
        }
        lines.add("# Step %s: copy them".formatted(Plan.STEPS + 1));
        plan.nodes().forEach(node -> lines.addAll(commands.copy(plan, node, directory)));
        lines.add(
                "# Step %s: check the copies; only then is this a backup"
                        .formatted(Plan.STEPS + 2));
        lines.add(finish.stream().map(Shell::quote).collect(Collectors.joining(" ")));
        lines.add("# Step %s: free the space on the nodes".formatted(Plan.STEPS + 3));
        plan.nodes().forEach(node -> lines.add(NodeCommands.checked(commands.clear(plan, node))));
        return lines;
    }

    /** Ends a backup whose {@link #script} has run. Returns the same as {@link #take}. */
    public Instant finish() throws IOException {
        Path file = directory.resolve(PLAN);
        if (Files.notExists(file)) {
            throw new BackupException("%s has no backup that waits to be finished", directory);
        }
        Beginning beginning = JsonFiles.read(file, Beginning.class);
        DeletionsMeanwhile deletions = afterSnapshots(beginning);
        var files = new BackupFiles(beginning.plan(), directory);
        files.checkOrder();
        Instant begun = finish(files, beginning.plan(), deletions);
        Files.delete(file);
        return begun;
    }

    /**
     * Reads all files of a backup, and fails unless it is whole. Returns the same as {@link #take}.
     */
    public static Instant check(Path directory, Progress progress) throws IOException {
        Manifest manifest = Manifest.of(directory);
        BackupFiles.of(manifest, directory)
                .checkContents(progress.counting("checked", manifest.octets()));
        return manifest.plan().begun();
    }

    /** As {@link #check}, but the cluster's nodes read the files. */
    public Instant checkOn(NodeCommands commands) throws IOException {
        Manifest manifest = Manifest.of(directory);
        ReadingNodes.of(config, commands, progress).check(BackupFiles.of(manifest, directory));
        return manifest.plan().begun();
    }

    private Beginning begin() throws IOException {
        if (Files.exists(directory)) {
            boolean isUnfinished =
                    Files.isDirectory(directory)
                            && StoreIdFile.read(directory).isPresent()
                            && !Manifest.isIn(directory);
            throw new BackupException(
                    "%s exists already%s",
                    directory,
                    isUnfinished
                            ? ", as an unfinished backup: delete it, unless it still runs"
                            : "");
        }
        Plan plan;
        Recorded recorded;
        long accounts;
        UUID storeId;
        try (var cluster = new ClusterSurvey(config)) {
            List<Member> nodes = cluster.members(); // first, as it names a node that is down
            List<Integer> schema = cluster.schemaVersions();
            if (schema.isEmpty()) {
                throw new BackupException(
                        "Cassandra has no keyspace %s with tables of Culver", config.keyspace());
            }
            if (!schema.stream().allMatch(ClusterSurvey::isKnown)) {
                throw new BackupException(
                        "a newer version of Culver has upgraded keyspace %s: take the backup with that version",
                        config.keyspace());
            }
            try (Store store = openStore()) {
                accounts = countAccounts(store);
                storeId = store.layout().get().randomId().orElseThrow();
            }
            long milliseconds = cluster.now().toEpochMilli();
            recorded = recorded(); // adds the tables of this version
            plan =
                    new Plan(
                            UUID.randomUUID(),
                            cluster.name(),
                            cluster.partitioner(),
                            config.keyspace(),
                            milliseconds,
                            cluster.schemaVersions(),
                            cluster.tables(),
                            nodes);
        }
        var beginning =
                new Beginning(plan, StoredDeletion.of(recorded.deleted()), recorded.returns());
        for (Member node : plan.nodes()) {
            PrivateFiles.createDirectories(directory.resolve(node.address()));
        }
        AccountCount.write(directory, accounts);
        StoreIdFile.write(directory, storeId);
        MasterKeysFile.extend(directory, recorded.keys());
        return beginning;
    }

    private Store openStore() {
        return CassandraStore.open(config, OpenTelemetry.noop(), new SimpleMeterRegistry());
    }

    private static long countAccounts(Store store) {
        var count = new AtomicLong();
        store.accounts().directory().forEach(_ -> count.incrementAndGet());
        return count.get();
    }

    /**
     * A return drops labels after it has written rows, so its mail could be in neither snapshot.
     */
    private Recorded recorded() {
        List<Deletion> all = new ArrayList<>();
        try (Store store = openStore()) {
            store.accounts().directory().forEachDeletion(all::add);
            Optional<Installation> objects =
                    new ParcelRecords(store.parcels(), new SecureRandom()).installation();
            if (objects.filter(it -> it.direction() == Installation.Direction.RETURNING)
                    .isPresent()) {
                throw returning();
            }
            return new Recorded(all, objects, keyChain(store));
        }
    }

    /** A damaged record must not prevent a backup. */
    private static Optional<KeyChain> keyChain(Store store) {
        try {
            return new KeyRows(store.accounts().registry(), MasterKeys.NONE, new SecureRandom())
                    .chain();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return Optional.empty();
        }
    }

    private static BackupException returning() {
        return new BackupException(
                "mail is being returned from the bucket: take a backup when 'culver objects return' has ended");
    }

    /** A node that has joined has rows that no snapshot may have. */
    private DeletionsMeanwhile afterSnapshots(Beginning beginning) {
        Plan plan = beginning.plan();
        try (var cluster = new ClusterSurvey(config)) {
            if (!cluster.tables().equals(plan.tables())) {
                throw new BackupException(
                        "the backup was begun with another cluster or keyspace, or tables were added since");
            }
            // Its manifest would let an earlier release restore formats that it cannot read.
            if (!ClusterSurvey.markOf(cluster.schemaVersions())
                    .equals(ClusterSurvey.markOf(plan.schema()))) {
                throw new BackupException(
                        "the store has got the formats of a later release since the backup began: take another one");
            }
            if (!cluster.memberIds()
                    .equals(plan.nodes().stream().map(Member::id).collect(Collectors.toSet()))) {
                throw new BackupException(
                        "nodes have joined or left the cluster since the backup began: take another one");
            }
        }
        Recorded now = recorded();
        if (now.returns() != beginning.returns()) {
            throw returning();
        }
        MasterKeysFile.extend(directory, now.keys());
        now.objects()
                .flatMap(it -> it.restorableUntil(plan.begun()))
                .ifPresent(it -> BackupExpiry.write(directory, it));
        return DeletionsMeanwhile.between(
                beginning.deleted().stream().map(StoredDeletion::deletion).toList(), now.deleted());
    }

    private void checkRoom(Plan plan, NodeCommands commands) throws IOException {
        var kibibytes = new AtomicLong();
        onAll(
                plan,
                SNAPSHOTS_AT_ONCE,
                node -> {
                    for (String line : commands.size(plan, node)) {
                        Shell.runOnNode("measuring the snapshots of node " + node.address(), line)
                                .stream()
                                .filter(it -> it.matches("\\d{1,18}"))
                                .forEach(it -> kibibytes.addAndGet(Long.parseLong(it)));
                    }
                });
        long room = Files.getFileStore(directory).getUsableSpace();
        if (kibibytes.get() > room >> 10) {
            throw new BackupException(
                    "the backup needs %d MiB, and the disk of %s has room for %d",
                    Math.ceilDiv(kibibytes.get(), 1024), directory, room >> 20);
        }
    }

    private void copy(Plan plan, NodeCommands commands) throws IOException {
        onAll(
                plan,
                COPIES_AT_ONCE,
                node -> {
                    progress.step("copying from " + node.address());
                    for (String line : commands.copy(plan, node, directory)) {
                        Shell.run("the copy of node " + node.address(), line);
                    }
                });
    }

    private Instant finish(BackupFiles files, Plan plan, DeletionsMeanwhile deletions)
            throws IOException {
        progress.step("checking the copies");
        Manifest manifest = Manifest.of(plan, files.checkPresence(), deletions);
        files.checkDuration();
        files.checkContents(progress.counting("checked", manifest.octets()));
        files.sync();
        return declareWhole(manifest);
    }

    private Instant declareWhole(Manifest manifest) throws IOException {
        manifest.writeTo(directory);
        Instant begun = manifest.plan().begun();
        try (Store store = openStore()) {
            new LastBackup(begun).writeTo(store.accounts().registry());
        } catch (UnusableStoreException | MailException e) {
            progress.step("the metric will not show this backup: " + e.getMessage());
        }
        return begun;
    }

    private void clear(Plan plan, NodeCommands commands) throws IOException {
        onAll(
                plan,
                SNAPSHOTS_AT_ONCE,
                node -> {
                    try {
                        run("deleting the snapshots", node, commands.clear(plan, node));
                    } catch (BackupException e) {
                        progress.step(
                                e.getMessage() + "; the node deletes them itself after a week");
                    }
                });
    }

    private static void run(String what, Member node, String line)
            throws IOException, InterruptedException {
        Shell.runOnNode(what + " of node " + node.address(), line);
    }

    interface NodeJob {
        void on(Member node) throws IOException, InterruptedException;
    }

    static void onAll(Plan plan, int atOnce, NodeJob job) throws IOException {
        Job.runAll(plan.nodes().stream().<Job>map(node -> () -> job.on(node)).toList(), atOnce);
    }
}
