package io.culver.node.sieve;

import io.culver.model.sieve.ScriptText;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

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
        implements Operation<SieveTopic, Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("check-script");
    }

    @Override
    public Done run(Call<SieveTopic> on) {
        var _ = SieveText.valid(script);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
