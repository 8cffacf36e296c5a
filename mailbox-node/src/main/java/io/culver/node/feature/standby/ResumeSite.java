package io.culver.node.feature.standby;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Succeeds if the standby is not paused. */
@Description(
        name = "site resume",
        audit = "resume-site",
        right = Right.SYSTEM,
        takesLong = true,
        atStandby = true,
        text = "Lets a paused standby fetch again.")
public record ResumeSite() implements Operation<StandbyTopic, Operation.Done> {

    @Override
    public Operation.Done run(Call<StandbyTopic> on) {
        on.topic().standby().setPaused(false);
        return new Operation.Done();
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("the standby is not paused; 'culver site status' shows whether it follows");
    }
}
