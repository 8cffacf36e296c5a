package io.culver.node.feature.transfer;

import io.culver.node.admin.mailbox.Share;
import io.culver.node.frame.task.Measurable;
import java.util.List;

/**
 * The progress and the result of an import. After an interruption, it counts from the beginning
 * again, and what was imported before counts as existing. Messages of a server are counted only in
 * the result.
 *
 * @param octets of the imported messages
 * @param existing messages that were there already
 * @param flagged messages whose flags had changed at the other server
 * @param deleted messages that had gone there
 * @param readOctets of {@code totalOctets}, which grows while folders of a server are found
 * @param problems the first hundred
 */
public record Imported(
        long imported,
        long octets,
        long existing,
        long leftOut,
        long flagged,
        long deleted,
        long readOctets,
        long totalOctets,
        List<Problem> problems)
        implements Measurable {
    @Override
    public Share share() {
        return new Share(readOctets, totalOctets);
    }
}
