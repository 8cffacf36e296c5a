package io.culver.node.feature.bucket;

import io.culver.model.LoginName;
import io.culver.node.feature.bucket.move.Tally;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Fails with {@code UNAVAILABLE} and the cause if it makes no progress. */
@Description(
        name = "objects move",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Moves all mail that is older than culver.objects.after to the bucket now, and waits until nothing is left.",
            "That takes at least culver.objects.settle. If you interrupt it, the nodes finish what it has begun."
        })
public record MoveObjects(
        @Argument(label = "NAME", text = "Login names of accounts (default: all).")
                List<LoginName> accounts)
        implements Operation.WithProgress<BucketTopic, MoveObjects.Moved> {
    /**
     * Numbers of messages.
     *
     * @param freed whose rows were deleted
     * @param skipped which are damaged, or too large for their label
     * @param waitsUntil when the next step is due
     * @param keepsRows why rows are not deleted
     */
    public record Moved(
            long written,
            long checked,
            long freed,
            long skipped,
            Optional<Instant> waitsUntil,
            Optional<String> keepsRows,
            boolean ended) {}

    @Override
    public Audit audit() {
        return accounts.size() == 1
                ? Audit.of("move-objects").withAccount(accounts.getFirst())
                : Audit.of("move-objects");
    }

    @Override
    public Moved run(Call<BucketTopic> on, Consumer<Moved> progress) {
        ObjectCommands objects = on.topic().commands();
        Tally done =
                objects.move(
                        accounts.stream().map(on.accounts()::find).toList(),
                        it -> progress.accept(moved(it, objects, false)));
        return moved(done, objects, true);
    }

    private static Moved moved(Tally tally, ObjectCommands objects, boolean ended) {
        return new Moved(
                tally.count(Tally.Kind.WRITTEN),
                tally.count(Tally.Kind.INSTALLED),
                tally.count(Tally.Kind.FREED),
                tally.count(Tally.Kind.SKIPPED),
                tally.waiting().map(it -> it.truncatedTo(ChronoUnit.SECONDS)),
                objects.keepsRows(),
                ended);
    }

    @Override
    public void print(Moved result, Output out) {
        out.line(
                "%s: %d messages written, %d read back, %d deleted from the store%s",
                result.ended() ? "done" : "moving",
                result.written(),
                result.checked(),
                result.freed(),
                result.waitsUntil().map(it -> "; a step waits until " + it).orElse(""));
        if (result.ended()) {
            result.keepsRows().ifPresent(it -> out.line("the store keeps its own copy: %s", it));
            if (result.skipped() > 0) {
                out.failure(
                        result.skipped()
                                + " messages were not moved; 'culver account verify --all --content' names those that are damaged");
            }
        }
    }
}
