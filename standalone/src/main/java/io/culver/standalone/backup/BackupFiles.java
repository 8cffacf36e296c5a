package io.culver.standalone.backup;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.file.PrivateFiles;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.storage.cassandra.ClusterSurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The copies of all nodes in the directory of a backup. */
final class BackupFiles {
    /** Cassandra may write these again when it opens an SSTable, so they are not linked. */
    private static final Pattern REWRITTEN =
            Pattern.compile(".*-(Summary\\.db|Statistics\\.db|TOC\\.txt)");

    /** Copies whose files are looked up at the same time: each may be a request to a bucket. */
    private static final int LOOKUPS_AT_ONCE = 64;

    private final Plan plan;
    private final List<NodeCopy> nodes = new ArrayList<>();

    BackupFiles(Plan plan, Path backup) throws IOException {
        this.plan = plan;
        for (ClusterSurvey.Member node : plan.nodes()) {
            nodes.add(new NodeCopy(plan, backup, node.address()));
        }
    }

    /** Fails unless all files of a finished backup are there, with their sizes. */
    static BackupFiles of(Manifest manifest, Path backup) throws IOException {
        var files = new BackupFiles(manifest.plan(), backup);
        for (var copy : files.checkPresence().entrySet()) {
            if (!copy.getValue().equals(manifest.copies().get(copy.getKey()))) {
                throw new BackupException(
                        "the files in %s have changed since the backup was finished",
                        backup.resolve(copy.getKey()));
            }
        }
        return files;
    }

    /** Fails unless every node has a copy of its own with all files. */
    Map<String, Manifest.Copy> checkPresence() throws IOException {
        Map<String, Manifest.Copy> copies = new ConcurrentSkipListMap<>();
        Job.runAll(
                nodes.stream()
                        .<Job>map(it -> () -> copies.put(it.node(), it.checkPresence()))
                        .toList(),
                LOOKUPS_AT_ONCE);
        Map<String, String> origins = new HashMap<>();
        for (NodeCopy node : nodes) {
            Manifest.Copy copy = Objects.requireNonNull(copies.get(node.node()));
            String other = origins.put(copy.sha256(), node.node());
            if (other != null) {
                throw new BackupException(
                        "the copies of %s and %s are of the same node", other, node.node());
            }
        }
        return copies;
    }

    /**
     * Reads all files, as many at once as there are processors.
     *
     * @param progress receives the size of each file that is sound; called by several threads
     */
    void checkContents(LongConsumer progress) throws IOException {
        List<Job> jobs = new ArrayList<>();
        for (NodeCopy node : nodes) {
            node.files().forEach(file -> jobs.add(() -> progress.accept(node.checkContent(file))));
        }
        Job.runAll(jobs, Runtime.getRuntime().availableProcessors());
    }

    /**
     * Reads all files but the data, and describes each that is damaged. The data that are read have
     * checksums, but Cassandra trusts the indexes and filters by which it finds them.
     */
    List<String> damageOfIndexes() throws IOException {
        return damage(it -> !it.endsWith(NodeCopy.DATA));
    }

    /** Reads all files of one table, and describes each that is damaged. */
    List<String> damageOf(String table) throws IOException {
        return plan.tables().containsKey(table)
                ? damage(it -> it.contains(plan.directory(table)))
                : List.of();
    }

    private List<String> damage(Predicate<String> isRead) throws IOException {
        Queue<String> damage = new ConcurrentLinkedQueue<>();
        List<Job> jobs = new ArrayList<>();
        for (NodeCopy node : nodes) {
            node.files().stream()
                    .filter(isRead)
                    .forEach(file -> jobs.add(() -> check(node, file, damage)));
        }
        Job.runAll(jobs, Runtime.getRuntime().availableProcessors());
        return List.copyOf(damage);
    }

    private static void check(NodeCopy node, String file, Queue<String> damage) throws IOException {
        try {
            var _ = node.checkContent(file);
        } catch (BackupException e) {
            damage.add(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Fails if the last snapshot was taken too late: what the logs refer to may be deleted by then.
     * Also if a clock that is ahead has dated the backup, as a restore would wait for that date.
     */
    void checkDuration() throws IOException {
        Instant first = times(1).getFirst();
        if (first.plus(BackupLimits.SNAPSHOT_TIME).isBefore(plan.begun())) {
            throw new BackupException(
                    "one Cassandra node's clock showed %s, and another's then showed %s: set the clocks",
                    plan.begun(), first);
        }
        Duration taken = Duration.between(plan.begun(), times(Plan.STEPS).getLast());
        if (taken.compareTo(BackupLimits.SNAPSHOT_TIME) > 0) {
            throw new BackupException(
                    "the last snapshot was taken %d minutes after the backup began, and %d are allowed: take another backup",
                    taken.toMinutes(), BackupLimits.SNAPSHOT_TIME.toMinutes());
        }
    }

    /** Fails if a node began a step before another one began the step before it. */
    void checkOrder() throws IOException {
        for (int step = 2; step <= Plan.STEPS; step++) {
            if (times(step).getFirst().isBefore(times(step - 1).getLast())) {
                throw new BackupException(
                        "by the nodes' clocks, step %d began before step %d had ended on all nodes: take another backup",
                        step, step - 1);
            }
        }
    }

    /** When the nodes began a step, ascending. */
    private List<Instant> times(int step) throws IOException {
        List<Instant> times = new ArrayList<>();
        for (NodeCopy node : nodes) {
            times.add(node.taken(plan.tablesOf(step).getFirst()));
        }
        return times.stream().sorted().toList();
    }

    List<NodeCopy> nodes() {
        return List.copyOf(nodes);
    }

    void sync() throws IOException {
        for (NodeCopy node : nodes) {
            node.sync();
        }
    }

    /** The SSTables that all nodes have of a table, each as its files. */
    List<List<Path>> sstables(String table) {
        return nodes.stream().flatMap(it -> it.sstables(table).stream()).toList();
    }

    /**
     * Makes SSTables appear in an empty directory, where Cassandra's programs cannot change them.
     * They are numbered anew, as those of different nodes have the same names.
     *
     * @return the data files, by their new names
     */
    @CanIgnoreReturnValue
    static Map<String, Path> link(List<List<Path>> sstables, Path directory) throws IOException {
        Map<String, Path> data = new TreeMap<>();
        PrivateFiles.createDirectories(directory);
        int number = 0;
        for (List<Path> sstable : sstables) {
            number++;
            for (Path file : sstable) {
                String name = NodeCopy.name(file);
                Path link = directory.resolve(name.replaceFirst("-[^-]+-", "-" + number + "-"));
                if (REWRITTEN.matcher(name).matches()) {
                    Files.copy(file, link);
                } else {
                    Files.createSymbolicLink(link, file.toAbsolutePath());
                }
                if (name.endsWith(NodeCopy.DATA)) {
                    data.put(String.valueOf(link.getFileName()), file);
                }
            }
        }
        return data;
    }
}
