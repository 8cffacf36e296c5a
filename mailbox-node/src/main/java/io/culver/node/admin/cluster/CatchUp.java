package io.culver.node.admin.cluster;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Can be repeated. The date keeps a wrong clock from being confirmed unseen. ADR 0125 */
@Description(
        name = "cluster catch-up",
        audit = "catch-up-purging",
        right = Right.SYSTEM,
        atStandby = true,
        text = {
            "Lets purging and expiry count the time of outages and clock jumps at once. Without it, they catch up gradually.",
            "What is past its retention by the clock is then deleted in the next sweep. The pause after a restore still holds."
        })
public record CatchUp(
        @Argument(label = "TODAY", text = "Today's date, by your calendar and not the server's.")
                Instant today)
        implements Operation<ClusterTopic, CatchUp.CaughtUp> {
    private static final Duration MARGIN = Duration.ofHours(1);

    /**
     * The result.
     *
     * @param purgingBehind what remains, as a clock was set back; absent if nothing does
     */
    public record CaughtUp(Optional<Duration> purgingBehind) {}

    @Override
    public CaughtUp run(Call<ClusterTopic> on) {
        PurgingDelay purging = on.topic().purging();
        Instant now = purging.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        if (now.isBefore(today.minus(MARGIN))
                || now.isAfter(today.plus(Duration.ofDays(1)).plus(MARGIN))) {
            throw new MailException(
                    MailError.CANNOT,
                    "the server's clock shows %s, which is another day: set the clock first"
                            .formatted(now));
        }
        purging.heartbeat().catchUp();
        return new CaughtUp(purging.behind());
    }

    @Override
    public void print(CaughtUp result, Output out) {
        out.line(
                "%s",
                result.purgingBehind
                        .map(it ->
                                "purging stays %s behind, as a clock was set back; it catches up within the retention"
                                        .formatted(PurgingDelay.text(it)))
                        .orElse("purging follows the clock"));
    }
}
