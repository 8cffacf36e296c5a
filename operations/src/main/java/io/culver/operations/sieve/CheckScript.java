package io.culver.operations.sieve;

import io.culver.model.sieve.ScriptText;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/**
 * Fails with {@code INVALID}. It is a POST, as scripts do not fit into a URI. The command needs no
 * server.
 */
@Description(
        name = "sieve check",
        right = Right.TOKEN,
        limitsItself = true,
        text = "Looks for the first error of a script.")
public record CheckScript(
        @Argument(label = "FILE", text = "The script, in UTF-8.") ScriptText script)
        implements Operation<Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("check-script");
    }

    @Override
    public Done run(Services on) {
        var _ = SieveText.valid(script);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
