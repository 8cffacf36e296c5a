package io.culver.node.feature.bucket;

import io.culver.node.feature.bucket.move.Tally;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;

/** Fails with {@code UNAVAILABLE} and the cause if it makes no progress. */
@Description(
        name = "objects return",
        audit = "return-objects",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Brings all mail back from the bucket into the store, which needs room for it.",
            "Afterwards no bucket is needed. Nothing moves until 'culver objects move'."
        })
public record ReturnObjects()
        implements Operation.WithProgress<BucketTopic, ReturnObjects.Returned> {
    /**
     * Numbers of messages.
     *
     * @param skipped which no bucket has intact
     * @param waitsUntil when the next step is due
     */
    public record Returned(
            long returned, long skipped, Optional<Instant> waitsUntil, boolean ended) {}

    @Override
    public Returned run(Call<BucketTopic> on, Consumer<Returned> progress) {
        return returned(
                on.topic().commands().bringBack(it -> progress.accept(returned(it, false))), true);
    }

    private static Returned returned(Tally tally, boolean ended) {
        return new Returned(
                tally.count(Tally.Kind.RETURNED),
                tally.count(Tally.Kind.SKIPPED),
                tally.waiting().map(it -> it.truncatedTo(ChronoUnit.SECONDS)),
                ended);
    }

    @Override
    public void print(Returned result, Output out) {
        if (!result.ended()) {
            out.line(
                    "returning: %d messages%s",
                    result.returned(),
                    result.waitsUntil().map(it -> "; a step waits until " + it).orElse(""));
        } else if (result.skipped() == 0) {
            out.line("done: %d messages returned; the store needs no bucket", result.returned());
        } else {
            out.failure(
                    "%s messages returned, and %s are lost or damaged: put their objects back, and run this again"
                            .formatted(result.returned(), result.skipped()));
        }
    }
}
