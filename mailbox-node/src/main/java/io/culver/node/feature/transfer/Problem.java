package io.culver.node.feature.transfer;

import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.task.Excerpts;
import java.util.List;

/**
 * Something that was not imported or exported as it is.
 *
 * @param where a file, folder or message
 * @param reason for a renamed folder, the name of its mailbox
 */
public record Problem(Kind kind, String where, String reason) {
    /** Only the first kind counts as a loss. */
    public enum Kind {
        LEFT_OUT,
        /** It is not mail, or was deleted. */
        SKIPPED,
        RENAMED,
        NOTE
    }

    /** Adds one to a bounded list, of which half is kept for what is left out. */
    static void add(List<Problem> problems, Kind kind, String where, String reason) {
        if (problems.size() < (kind == Kind.LEFT_OUT ? Excerpts.MOST : Excerpts.MOST / 2)) {
            problems.add(new Problem(kind, Excerpts.of(where), Excerpts.of(reason)));
        }
    }

    void print(Output out) {
        out.note(TextForms.format(kind).replace('_', ' ') + ": " + where + ": " + reason);
    }
}
