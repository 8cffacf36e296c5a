package io.culver.node.admin.account;

import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.task.Measurable;
import java.util.List;
import java.util.Optional;

/**
 * How far the work on a file of accounts has come.
 *
 * @param lines of the file
 * @param done the lines that were worked on
 * @param refusals the first ones, in the last result
 * @param report a text with a line for each refusal, if {@code refusals} does not have all
 */
public record FileOutcome(
        long lines, long done, long refused, List<Refusal> refusals, Optional<StoredFile> report) {
    /** How far a result is, which may be that of a single account. */
    static Measurable.Share share(Optional<FileOutcome> file) {
        return file.map(it -> new Measurable.Share(it.done, it.lines))
                .orElse(new Measurable.Share(1, 1));
    }

    /** Returns whether this is the last result. */
    boolean print(String title, Output out) {
        out.progress(title, done, lines);
        if (done < lines) {
            return false;
        }
        report.ifPresentOrElse(out::notes, () -> refusals.forEach(it -> out.note(it.text())));
        if (refused > 0) {
            out.fails();
        }
        return true;
    }
}
