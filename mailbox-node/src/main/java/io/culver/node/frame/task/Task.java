package io.culver.node.frame.task;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.RecordWriter;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A task as its callers see it.
 *
 * @param operation such as {@code account verify}
 * @param startedBy absent for the operator
 * @param interruptions how often it was continued
 * @param done of {@code total}, in any unit; the total is 0 while it is unknown
 * @param error why it failed; absent after a fault of Culver
 * @param code the error as problems spell it
 * @param arguments without secrets and files; absent in lists
 * @param result of the operation, or until it is done its latest progress; absent in lists
 */
public record Task(
        long task,
        String operation,
        Optional<LoginName> account,
        Optional<LoginName> startedBy,
        TaskState state,
        boolean cancelRequested,
        Instant created,
        Optional<Instant> ended,
        int interruptions,
        long done,
        long total,
        Optional<MailError> error,
        Optional<String> code,
        Optional<String> reason,
        Optional<RawJson> arguments,
        Optional<RawJson> result) {

    /** The result as the operation's own record. */
    public <R extends Record> Optional<R> resultAs(Class<R> type) {
        return result.map(it -> RecordJson.readResult(type, it.text()));
    }

    /** What the results of all operations that make a file have in common. */
    public record WithFile(Optional<StoredFile> file) {}

    /** The file that it has made. */
    public Optional<StoredFile> file() {
        return resultAs(WithFile.class).flatMap(WithFile::file);
    }

    /** What the results of operations that can leave something out have in common. */
    public record WithVerdict(Optional<Boolean> complete) {}

    /** Whether its result says that something is left out. */
    public boolean isIncomplete() {
        return !resultAs(WithVerdict.class).flatMap(WithVerdict::complete).orElse(true);
    }

    public String stateText() {
        if (state == TaskState.RUNNING && cancelRequested) {
            return "being cancelled";
        }
        boolean hasShare = !state.hasEnded() && total > 0;
        return TextForms.format(state)
                + (hasShare ? " (%s%%)".formatted(Math.min(100, 100 * done / total)) : "");
    }

    String title() {
        return operation + account.map(it -> " " + it).orElse("");
    }

    void print(Output out) {
        if (out.isJson()) {
            out.line("%s", RecordWriter.ofResults((_, value) -> Optional.of(value)).write(this));
            return;
        }
        out.line("task %d: %s", task, title());
        out.line("state: %s", stateText());
        out.line(
                "started: %s by %s",
                created.truncatedTo(ChronoUnit.SECONDS),
                startedBy.map(LoginName::value).orElse("the operator"));
        ended.ifPresent(it -> out.line("ended: %s", it.truncatedTo(ChronoUnit.SECONDS)));
        if (interruptions > 0) {
            out.line("interruptions: %d", interruptions);
        }
        reason.ifPresent(it -> out.line("reason: %s", it));
        result.ifPresent(it ->
                out.line("%s: %s", state == TaskState.DONE ? "result" : "progress", it.text()));
    }
}
