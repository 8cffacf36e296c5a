package io.culver.node.feature.hold.evidence;

import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The progress and the result of a search or an export.
 *
 * @param done accounts, of {@code total}
 * @param examined messages; copies in several folders count once
 * @param deleted those of the found messages that are in no folder any more
 * @param unreadable messages, logs and histories that are damaged or missing
 * @param unsearched messages that may match in a part that was not searched, and are left out
 * @param swept messages that the history names, and that were deleted for good before the hold
 * @param complete whether the work has ended, with nothing unreadable or unsearched
 * @param hits the first twenty
 * @param gaps the first twenty, without swept messages
 * @param sha256 of the file's {@code SHA256SUMS}; present in the end
 * @param file present in the end
 */
public record Findings(
        long done,
        long total,
        long examined,
        long found,
        long deleted,
        long unreadable,
        long unsearched,
        long swept,
        boolean complete,
        List<Hit> hits,
        List<Gap> gaps,
        Optional<String> sha256,
        Optional<StoredFile> file) {

    /** A message that was found. Its texts are shortened, and safe for a terminal. */
    public record Hit(
            LoginName custodian,
            EmailId email,
            Optional<Instant> received,
            boolean deleted,
            String from,
            String subject) {
        String line() {
            return String.join(
                    "  ",
                    custodian.value(),
                    TextForms.format(email),
                    received.map(Instant::toString).orElse("-"),
                    deleted ? "deleted" : "-",
                    from + ": " + subject);
        }
    }

    /** The counts in a line. */
    String summary() {
        return "%s of %s messages found, %s of them deleted; %s unreadable, %s not searched in full, %s swept before the hold"
                .formatted(found, examined, deleted, unreadable, unsearched, swept);
    }

    void print(Output out) {
        out.line("%s", summary());
        out.line("SHA-256 of SHA256SUMS: %s", sha256.orElseThrow());
        for (Gap it : gaps) {
            String message = it.email().map(id -> " " + TextForms.format(id)).orElse("");
            out.note(it.custodian() + message + ": " + it.explanation());
        }
        if (!complete) {
            out.failure(
                    "the result is incomplete: gaps.csv names all that is left out"
                            + (unsearched > 0
                                    ? "; --with-documents includes what cannot be searched"
                                    : ""));
        }
    }
}
