package io.culver.node.feature.standby;

import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_TARGET}. */
@Description(
        name = "site remove",
        audit = "remove-site",
        right = Right.SYSTEM,
        takesLong = true,
        atStandby = true,
        text = "Removes the standby: it can fetch nothing more, and keeps what it has.")
public record RemoveSite(@Argument(label = "NAME", text = "The standby's name.") String name)
        implements Operation<StandbyTopic, Operation.Done> {

    @Override
    public Operation.Done run(Call<StandbyTopic> on) {
        on.topic().primary().remove(name);
        return new Operation.Done();
    }

    @Override
    public void print(Operation.Done result, Output out) {
        out.line("standby %s removed", name);
    }
}
