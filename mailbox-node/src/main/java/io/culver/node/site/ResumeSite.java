package io.culver.node.site;

import io.culver.model.Release;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Succeeds if the standby is not paused. */
@Description(
        name = "site resume",
        right = Right.SYSTEM,
        needs = Release.V0_4,
        takesLong = true,
        atStandby = true,
        text = "Lets a paused standby fetch again.")
public record ResumeSite() implements Operation<SiteTopic, Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("resume-site");
    }

    @Override
    public Operation.Done run(Call<SiteTopic> on) {
        on.topic().standby().setPaused(false);
        return new Operation.Done();
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("the standby is not paused; 'culver site status' shows whether it follows");
    }
}
