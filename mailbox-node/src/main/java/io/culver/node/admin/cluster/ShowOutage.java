package io.culver.node.admin.cluster;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.Optional;

/** Nobody can log in unless the store can write, so anybody may learn this much. */
@Description(
        name = "console outage",
        audit = "show-outage",
        right = Right.LOGIN,
        reads = true,
        isForConsole = true,
        text = "Returns since when the store has not responded, or why it takes no mail.")
public record ShowOutage() implements Operation<ClusterTopic, ShowOutage.Outage> {
    /**
     * What is wrong with the store.
     *
     * @param refusal the line of {@code cluster check} for a store that takes no mail
     */
    public record Outage(Optional<Instant> since, Optional<String> refusal) {}

    @Override
    public Outage run(Call<ClusterTopic> on) {
        return on.topic().health().outage();
    }

    @Override
    public void print(Outage outage, Output out) {}
}
