package io.culver.standalone.backup;

import io.culver.storage.cassandra.ClusterSurvey.Member;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines of the shell by which this machine makes Cassandra's nodes take and send snapshots.
 * Unless said otherwise, they need {@link Shell#runOnNode} or {@link #checked}.
 */
public final class NodeCommands {
    private static final String ADDRESS = "{}";

    /** Cassandra deletes snapshots after this time that an interrupted backup has left. */
    static final Duration SNAPSHOT_LIFE = Duration.ofDays(7);

    /** Nodes that use shared storage at the same time, by default: each takes a process here. */
    public static final int AT_ONCE = 64;

    /** A prime, so that weekly backups reach all files, too. */
    static final int SPOT_CHECK_DAYS = 13;

    private static final String FUNCTIONS = functions();

    private static final String MARK_CHECK =
            "/^"
                    + Shell.MARK
                    + "/ { done = 1; next } NF { print } "
                    + "END { if (!done) { print \"the command on the node has failed, or its connection was cut\" | \"cat >&2\"; exit 1 } }";

    private final String remote;
    private final String nodetool;
    private final String start;
    private final int atOnce;

    /** In how many daily backups each shared file is read once. */
    private final int checkDays;

    /**
     * Checks the first command.
     *
     * @param remote runs its last argument as a line of the shell on the node whose address is in
     *     place of {@code {}}
     * @param nodetool the program on the nodes, with its options
     * @param start the directory in which Cassandra was started on the nodes; may be empty
     * @param atOnce how many nodes use shared storage at the same time
     */
    public NodeCommands(String remote, String nodetool, String start, int atOnce) {
        this(remote, nodetool, start, atOnce, 1);
    }

    private NodeCommands(String remote, String nodetool, String start, int atOnce, int checkDays) {
        if (atOnce < 1) {
            throw new BackupException("--nodes-at-once must be at least 1");
        }
        if (!remote.contains(ADDRESS)) {
            throw new BackupException(
                    "--on needs {} for the address of the node, as in 'ssh root@{}'");
        }
        this.remote = remote;
        this.nodetool = nodetool;
        this.start = start;
        this.atOnce = atOnce;
        this.checkDays = checkDays;
    }

    /** Reads only a part of the files that a backup shares with earlier ones. */
    public NodeCommands spotChecking() {
        return new NodeCommands(remote, nodetool, start, atOnce, SPOT_CHECK_DAYS);
    }

    private static String functions() {
        try (InputStream in = NodeCommands.class.getResourceAsStream("node.sh")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int atOnce() {
        return atOnce;
    }

    /** The mark gets a line of its own, whatever was printed before. */
    String on(Member node, String line) {
        return unmarked(node, "( %s ) && echo && echo %s".formatted(line, Shell.MARK));
    }

    /** Makes a line fail by itself if its mark is missing, and removes that from its output. */
    static String checked(String line) {
        return line + " | awk " + Shell.quote(MARK_CHECK);
    }

    private String unmarked(Member node, String line) {
        return remote.replace(ADDRESS, node.address()) + " " + Shell.quote(line);
    }

    String snapshot(Plan plan, Member node, int step) {
        String tables =
                plan.tablesOf(step).stream()
                        .map(it -> plan.keyspace() + "." + it)
                        .collect(Collectors.joining(","));
        return on(
                node,
                "%s snapshot --ttl %sd --tag %s --kt-list %s"
                        .formatted(nodetool, SNAPSHOT_LIFE.toDays(), plan.tag(), tables));
    }

    /** Prints the size of the node's snapshots in KiB, in a line for each of its directories. */
    List<String> size(Plan plan, Member node) {
        return node.directories().stream()
                .map(it ->
                        on(
                                node,
                                find(plan, it)
                                        + " -exec du -k {} + | awk '{ sum += $1 } END { printf \"%.0f\\n\", sum }'"))
                .toList();
    }

    /**
     * Copies the snapshots and their checksums. The status of the sending tar is ignored: it fails
     * if a compaction removes another name of a file meanwhile, and the checksums show what is
     * wrong. They also show an archive that was cut, so only they have a mark. The lines are
     * checked already.
     */
    List<String> copy(Plan plan, Member node, Path backup) {
        String copy = Shell.quote(backup.resolve(node.address()));
        List<String> lines = new ArrayList<>();
        for (String directory : node.directories()) {
            String find = find(plan, directory);
            lines.add(
                    "%s | tar -xof - -C %s"
                            .formatted(unmarked(node, find + " | tar -cf - -T -"), copy));
            lines.add(
                    "%s >> %s/%s"
                            .formatted(
                                    checked(on(node, find + " -exec sha256sum {} +")),
                                    copy,
                                    NodeCopy.SUMS));
        }
        return lines;
    }

    /** Calls a function of {@code node.sh}. */
    String call(Member node, Object... words) {
        return on(node, script(words));
    }

    private static String script(Object... words) {
        return Stream.concat(
                        Stream.of("sh", "-c", FUNCTIONS + "\"$@\"", "culver"), Stream.of(words))
                .map(Shell::quote)
                .collect(Collectors.joining(" "));
    }

    /** Prints the files of the snapshots. */
    List<String> list(Plan plan, Member node) {
        return inKeyspace(plan, node, script("list", plan.tag()));
    }

    /** Copies the files that a directory of the shared storage lacks, or has damaged. */
    List<String> store(Plan plan, Member node, Path files) {
        return inKeyspace(plan, node, script("copy", plan.tag(), files, checkDays));
    }

    private List<String> inKeyspace(Plan plan, Member node, String line) {
        return node.directories().stream()
                .map(it -> on(node, enter(plan, it) + " && " + line))
                .toList();
    }

    private String find(Plan plan, String directory) {
        return "%s && find . -path \"./*/snapshots/%s/*\" -type f"
                .formatted(enter(plan, directory), plan.tag());
    }

    private String enter(Plan plan, String directory) {
        Path place = Path.of(start).resolve(directory).resolve(plan.keyspace());
        String otherwise =
                place.isAbsolute()
                        ? ""
                        : " || { echo \"Cassandra has a relative data directory: give --node-directory\" >&2; false; }";
        return "cd " + Shell.quote(place) + otherwise;
    }

    String clear(Plan plan, Member node) {
        return on(node, nodetool + " clearsnapshot -t " + plan.tag());
    }
}
