package io.culver.node.admin.sieve;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.sieve.delivery.RunLimits;

/** By the settings of the mailbox node. */
@Description(
        name = "sieve limits",
        audit = "show-sieve-limits",
        right = Right.ACCOUNTS,
        reads = true,
        text = "Shows what a script may do for one message.")
public record ShowSieveLimits() implements Operation<SieveTopic, RunLimits> {

    @Override
    public RunLimits run(Call<SieveTopic> on) {
        return on.topic().language().limits();
    }

    @Override
    public void print(RunLimits limits, Output out) {
        out.line("actions: %d", limits.actions());
        out.line("redirects: %d", limits.redirects());
        out.line("steps: %d", limits.steps());
        out.line("characters of a body: %d", limits.bodyChars());
    }
}
