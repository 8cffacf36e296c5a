package io.culver.node.admin.account;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.StoredFiles;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the refused lines of a file: the first ones in memory, and all in a stored file. */
final class Refusals implements AutoCloseable {
    private final Call<? extends FileRun.Needs> on;
    private final List<Refusal> first = new ArrayList<>();
    private Optional<StoredFiles.Writer> report = Optional.empty();
    private long octets;
    private long count;

    Refusals(Call<? extends FileRun.Needs> on) {
        this.on = on;
    }

    void add(Refusal refusal) {
        count++;
        octets += line(refusal).length;
        if (count <= AccountFileLimits.REFUSALS && octets <= AccountFileLimits.REFUSAL_OCTETS) {
            first.add(refusal);
            return;
        }
        if (report.isEmpty()) {
            report = Optional.of(on.topic().files().create(on.caller(), "refused.txt"));
            first.forEach(this::write);
        }
        write(refusal);
    }

    private void write(Refusal refusal) {
        byte[] line = line(refusal);
        report.orElseThrow().write(line, 0, line.length);
    }

    private static byte[] line(Refusal refusal) {
        return (refusal.text() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** The outcome on the way. */
    FileOutcome soFar(long lines, long done) {
        return new FileOutcome(lines, done, count, List.of(), Optional.empty());
    }

    /** The outcome at the end. */
    FileOutcome finish(long lines) {
        return new FileOutcome(
                lines, lines, count, List.copyOf(first), report.map(StoredFiles.Writer::finish));
    }

    @Override
    public void close() {
        report.ifPresent(StoredFiles.Writer::close);
    }
}
