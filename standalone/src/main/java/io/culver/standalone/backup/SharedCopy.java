package io.culver.standalone.backup;

import io.culver.file.PrivateFiles;
import io.culver.storage.cassandra.ClusterSurvey.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Makes the nodes copy their snapshots to {@link SharedStorage}, and collects their lists. What a
 * failed backup has copied stays there for the next one.
 */
final class SharedCopy {
    private static final Pattern LISTED = Pattern.compile("\\S+ \\d+ \\w+ (\\S+@\\S+)");
    private static final Pattern STORED =
            Pattern.compile("(kept|copied) (\\d+) (\\p{XDigit}{64}) (\\S+)");

    private final Plan plan;
    private final Path backup;
    private final NodeCommands commands;
    private final Progress progress;
    private final AtomicLong all = new AtomicLong();
    private final AtomicLong copied = new AtomicLong();

    SharedCopy(Plan plan, Path backup, NodeCommands commands, Progress progress) {
        this.plan = plan;
        this.backup = backup;
        this.commands = commands;
        this.progress = progress;
    }

    /** Marks the backup as running. Fails unless all nodes see that. */
    void begin() throws IOException {
        Path mark = backup.resolve(SharedStorage.RUNNING);
        PrivateFiles.write(mark, plan.tag() + "\n");
        ClusterBackup.onAll(
                plan,
                commands.atOnce(),
                node ->
                        Shell.runOnNode(
                                "finding the storage on node " + node.address(),
                                commands.call(node, "sees", mark)));
    }

    /** After a failure of one node, the others continue. */
    void copy() throws IOException {
        Queue<String> wanted = new ConcurrentLinkedQueue<>();
        ClusterBackup.onAll(
                plan,
                commands.atOnce(),
                node ->
                        run(
                                node,
                                commands.list(plan, node),
                                LISTED,
                                it -> wanted.add(node.id() + "/" + it.group(1))));
        PrivateFiles.write(backup.resolve(SharedStorage.WANTED), String.join("\n", wanted));
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        ClusterBackup.onAll(
                plan,
                commands.atOnce(),
                node -> {
                    try {
                        copy(node);
                    } catch (BackupException | IOException e) {
                        String cause = String.valueOf(e.getMessage());
                        progress.step(cause);
                        failures.add(cause);
                    }
                });
        progress.step("the nodes have copied %s of %s octets".formatted(copied.get(), all.get()));
        if (!failures.isEmpty()) {
            throw new BackupException(
                    "%s; run the command again to copy the rest", failures.element());
        }
    }

    private void copy(Member node) throws IOException, InterruptedException {
        progress.step("node %s is copying".formatted(node.address()));
        String files = SharedStorage.FILES + "/" + node.id();
        var sums = new StringBuilder();
        run(
                node,
                commands.store(plan, node, backup.resolveSibling(files)),
                STORED,
                it -> {
                    sums.append("%s  ../../%s/%s\n".formatted(it.group(3), files, it.group(4)));
                    long size = Long.parseLong(it.group(2));
                    all.addAndGet(size);
                    if (it.group(1).equals("copied")) {
                        progress.meanwhile(
                                "copied: %s MiB".formatted(copied.addAndGet(size) >> 20));
                    }
                });
        PrivateFiles.write(backup.resolve(node.address()).resolve(NodeCopy.SUMS), sums.toString());
    }

    private static void run(
            Member node, List<String> lines, Pattern result, Consumer<MatchResult> results)
            throws IOException, InterruptedException {
        for (String line : lines) {
            Shell.runOnNode("the copy of node " + node.address(), line, "", result, results);
        }
    }

    /** To be called after a failure, too. Needs no free space. */
    void end() throws IOException {
        Files.deleteIfExists(backup.resolve(SharedStorage.RUNNING));
        if (Manifest.isIn(backup)) {
            Files.deleteIfExists(backup.resolve(SharedStorage.WANTED));
        } else if (Files.notExists(backup.resolve(SharedStorage.WANTED))) {
            PrivateFiles.deleteDirectory(backup);
        }
    }
}
