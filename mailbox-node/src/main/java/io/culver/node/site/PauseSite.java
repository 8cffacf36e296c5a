package io.culver.node.site;

import io.culver.model.Release;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Returns once all nodes know of it. */
@Description(
        name = "site pause",
        right = Right.SYSTEM,
        needs = Release.V0_4,
        takesLong = true,
        atStandby = true,
        text = "Stops this standby from fetching. Nothing of its history expires meanwhile.")
public record PauseSite() implements Operation<SiteTopic, Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("pause-site");
    }

    @Override
    public Operation.Done run(Call<SiteTopic> on) {
        on.topic().standby().setPaused(true);
        return new Operation.Done();
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("the standby is paused");
    }
}
