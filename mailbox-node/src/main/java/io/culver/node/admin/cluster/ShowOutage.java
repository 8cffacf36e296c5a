package io.culver.node.admin.cluster;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.Optional;

/** Without the store nobody can log in, so anybody may learn this much. */
@Description(
        name = "console outage",
        audit = "show-outage",
        right = Right.LOGIN,
        reads = true,
        isForConsole = true,
        text = "Returns since when the store has not responded, if it does not.")
public record ShowOutage() implements Operation<ClusterTopic, ShowOutage.Outage> {
    public record Outage(Optional<Instant> since) {}

    @Override
    public Outage run(Call<ClusterTopic> on) {
        return new Outage(on.topic().health().storeAwaySince());
    }

    @Override
    public void print(Outage outage, Output out) {}
}
