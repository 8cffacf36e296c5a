package io.culver.node.admin.upkeep.grpc;

import io.culver.node.frame.api.Output;
import java.util.List;

/**
 * The search indexes that have plain files.
 *
 * @param count on the search nodes that have answered
 * @param nodes the number of those nodes
 * @param silent the others
 */
public record PlainIndexCount(long count, int nodes, List<String> silent) {
    public PlainIndexCount {
        silent = List.copyOf(silent);
    }

    public void print(Output out) {
        out.line(
                "plain search indexes: %s, on %s of %s search nodes",
                count, nodes, nodes + silent.size());
        silent.forEach(it -> out.line("search node %s does not answer, and may have more", it));
    }
}
