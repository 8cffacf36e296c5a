package io.culver.node.census;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** The result of the latest pass. */
@Description(
        name = "cluster census",
        audit = "show-census",
        right = Right.SYSTEM,
        reads = true,
        text = "Shows how many accounts of this node's share are disabled.")
public record ShowCensus() implements Operation<CensusTopic, ShowCensus.Shown> {
    public record Shown(long disabled) {}

    @Override
    public Shown run(Call<CensusTopic> on) {
        return new Shown(on.topic().disabled().get());
    }

    @Override
    public void print(Shown result, Output out) {
        out.line("disabled: %d", result.disabled());
    }
}
