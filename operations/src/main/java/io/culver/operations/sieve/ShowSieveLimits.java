package io.culver.operations.sieve;

import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.sieve.SieveLanguage;
import io.culver.sieve.delivery.RunLimits;

/** By the settings of the mailbox node. */
@Description(
        name = "sieve limits",
        right = Right.ACCOUNTS,
        reads = true,
        text = "Shows what a script may do for one message.")
public record ShowSieveLimits() implements Operation<RunLimits> {
    /** The language with these limits. */
    public static SieveLanguage language(Services on) {
        return on.find(SieveLanguage.class).orElseGet(SieveLanguage::new);
    }

    @Override
    public Audit audit() {
        return Audit.of("show-sieve-limits");
    }

    @Override
    public RunLimits run(Services on) {
        return language(on).limits();
    }

    @Override
    public void print(RunLimits limits, Output out) {
        out.line("actions: %d", limits.actions());
        out.line("redirects: %d", limits.redirects());
        out.line("steps: %d", limits.steps());
        out.line("characters of a body: %d", limits.bodyChars());
    }
}
