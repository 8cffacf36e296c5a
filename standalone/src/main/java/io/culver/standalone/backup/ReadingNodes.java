package io.culver.standalone.backup;

import io.culver.standalone.backup.ClusterBackup.NodeJob;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.ClusterSurvey;
import io.culver.storage.cassandra.ClusterSurvey.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * The nodes of a cluster, which check and load a backup that they have mounted. They need not be
 * those that wrote it. Each runs one job at a time.
 */
record ReadingNodes(List<Member> nodes, NodeCommands commands, Progress progress) {
    private static final Pattern CHECKED = Pattern.compile("(\\S+): (OK|FAILED.*)");

    /**
     * Of loading one part: among thousands of streams some break, and a restore takes long to
     * repeat.
     */
    private static final int ATTEMPTS = 3;

    static ReadingNodes of(CassandraConfig config, NodeCommands commands, Progress progress) {
        try (var cluster = new ClusterSurvey(config)) {
            return new ReadingNodes(cluster.members(), commands, progress);
        }
    }

    /** Reads all files, and names each that is damaged. */
    void check(BackupFiles files) throws IOException {
        Queue<Path> damaged = new ConcurrentLinkedQueue<>();
        run(
                files.nodes().stream()
                        .<NodeJob>map(copy -> node -> damaged.addAll(check(copy, node)))
                        .toList(),
                1);
        if (!damaged.isEmpty()) {
            damaged.forEach(it -> progress.step(it + " is damaged"));
            throw new BackupException(
                    "%d files are damaged, such as %s", damaged.size(), damaged.element());
        }
    }

    private List<Path> check(NodeCopy copy, Member node) throws IOException, InterruptedException {
        String what = "checking the copy of %s on node %s".formatted(copy.node(), node.address());
        progress.step(what);
        List<Path> sound = new ArrayList<>();
        List<Path> damaged = new ArrayList<>();
        try {
            Shell.runOnNode(
                    what,
                    commands.call(node, "check", copy.directory()),
                    "",
                    CHECKED,
                    it ->
                            (it.group(2).equals("OK") ? sound : damaged)
                                    .add(copy.directory().resolve(it.group(1)).normalize()));
        } catch (BackupException e) {
            if (damaged.isEmpty()) {
                throw e;
            }
        }
        if (sound.size() + damaged.size() < copy.files().size()) {
            throw new BackupException("%s failed: the node has not reported all files", what);
        }
        return damaged;
    }

    /** Fails unless the line succeeds on every node. */
    void tryOnAll(String what, String line) throws IOException {
        Job.runAll(
                nodes.stream()
                        .<Job>map(it ->
                                () ->
                                        Shell.runOnNode(
                                                what + " on node " + it.address(),
                                                commands.on(it, line)))
                        .toList(),
                commands.atOnce());
    }

    /** Loads all tables. */
    void load(Plan plan, BackupFiles files, String keyspace, Loader loader) throws IOException {
        List<NodeJob> jobs = new ArrayList<>();
        for (String table : plan.loadedTables()) {
            for (NodeCopy copy : files.nodes()) {
                for (Map<String, Path> part : parts(copy, table)) {
                    jobs.add(node -> {
                        String what =
                                "loading %s of %s on node %s"
                                        .formatted(table, copy.node(), node.address());
                        progress.step(what);
                        String line =
                                commands.call(
                                        node,
                                        "load",
                                        copy.directory(),
                                        plan.directory(table),
                                        keyspace + "/" + table,
                                        String.join(" ", part.keySet()),
                                        loader.line());
                        var streamed = new StreamedFiles(part);
                        Shell.runOnNode(what, line, loader.input(), StreamedFiles.LIST, streamed);
                        streamed.requireAll(what);
                    });
                }
            }
        }
        run(jobs, ATTEMPTS);
    }

    /** For each run of the loader, the data files by their names. */
    private static List<Map<String, Path>> parts(NodeCopy copy, String table) {
        return copy.sstables(table).stream()
                .flatMap(List::stream)
                .filter(it -> NodeCopy.name(it).endsWith(NodeCopy.DATA))
                .gather(Gatherers.windowFixed(ClusterRestore.SSTABLES_AT_ONCE))
                .map(part -> part.stream().collect(Collectors.toMap(NodeCopy::name, it -> it)))
                .toList();
    }

    private void run(List<NodeJob> jobs, int attempts) throws IOException {
        BlockingQueue<Member> free = new LinkedBlockingQueue<>(nodes);
        Job.runAll(
                jobs.stream().<Job>map(it -> () -> run(it, free, attempts)).toList(),
                Math.min(nodes.size(), commands.atOnce()));
    }

    private void run(NodeJob job, BlockingQueue<Member> free, int attempts)
            throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Member node = free.take();
            try {
                job.on(node);
                return;
            } catch (BackupException e) {
                if (attempt == attempts) {
                    throw e;
                }
                progress.step(e.getMessage() + "; trying again");
            } finally {
                free.add(node);
            }
        }
    }
}
