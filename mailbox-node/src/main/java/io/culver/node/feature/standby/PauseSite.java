package io.culver.node.feature.standby;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Returns once all nodes know of it. */
@Description(
        name = "site pause",
        audit = "pause-site",
        right = Right.SYSTEM,
        takesLong = true,
        atStandby = true,
        text = "Stops this standby from fetching. Nothing of its history expires meanwhile.")
public record PauseSite() implements Operation<StandbyTopic, Operation.Done> {

    @Override
    public Operation.Done run(Call<StandbyTopic> on) {
        on.topic().standby().setPaused(true);
        return new Operation.Done();
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("the standby is paused");
    }
}
