package io.culver.standalone.backup;

import io.culver.storage.cassandra.ClusterSurvey.Member;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The lines of the shell by which this machine makes Cassandra's nodes take and send snapshots. */
public final class NodeCommands {
    private static final String ADDRESS = "{}";

    /** Cassandra deletes snapshots after this time that an interrupted backup has left. */
    private static final String LIFE = "7d";

    private final String remote;
    private final String nodetool;
    private final String start;

    /**
     * Checks the first command.
     *
     * @param remote runs its last argument as a line of the shell on the node whose address is in
     *     place of {@code {}}
     * @param nodetool the program on the nodes, with its options
     * @param start the directory in which Cassandra was started on the nodes; may be empty
     */
    public NodeCommands(String remote, String nodetool, String start) {
        if (!remote.contains(ADDRESS)) {
            throw new BackupException(
                    "--on needs {} for the address of the node, as in 'ssh root@{}'");
        }
        this.remote = remote;
        this.nodetool = nodetool;
        this.start = start;
    }

    private String on(Member node, String line) {
        return remote.replace(ADDRESS, node.address()) + " " + Shell.quote(line);
    }

    String snapshot(Plan plan, Member node, int step) {
        String tables =
                plan.tablesOf(step).stream()
                        .map(it -> plan.keyspace() + "." + it)
                        .collect(Collectors.joining(","));
        return on(
                node,
                "%s snapshot --ttl %s --tag %s --kt-list %s"
                        .formatted(nodetool, LIFE, plan.tag(), tables));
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
     * wrong.
     */
    List<String> copy(Plan plan, Member node, Path backup) {
        String copy = Shell.quote(backup.resolve(node.address()));
        List<String> lines = new ArrayList<>();
        for (String directory : node.directories()) {
            String find = find(plan, directory);
            lines.add(
                    "%s | tar -xof - -C %s".formatted(on(node, find + " | tar -cf - -T -"), copy));
            lines.add(
                    "%s >> %s/%s"
                            .formatted(
                                    on(node, find + " -exec sha256sum {} +"), copy, NodeCopy.SUMS));
        }
        return lines;
    }

    private String find(Plan plan, String directory) {
        Path place = Path.of(start).resolve(directory).resolve(plan.keyspace());
        String otherwise =
                place.isAbsolute()
                        ? ""
                        : " || { echo \"Cassandra has a relative data directory: give --node-directory\" >&2; false; }";
        return "cd %s%s && find . -path \"./*/snapshots/%s/*\" -type f"
                .formatted(Shell.quote(place), otherwise, plan.tag());
    }

    String clear(Plan plan, Member node) {
        return on(node, nodetool + " clearsnapshot -t " + plan.tag());
    }
}
