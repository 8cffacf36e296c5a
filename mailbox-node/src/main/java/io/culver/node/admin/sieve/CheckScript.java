package io.culver.node.admin.sieve;

import io.culver.model.sieve.ScriptText;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/**
 * Fails with {@code INVALID}. It is a POST, as scripts do not fit into a URI. The command needs no
 * server.
 */
@Description(
        name = "sieve check",
        audit = "check-script",
        right = Right.TOKEN,
        limitsItself = true,
        text = "Looks for the first error of a script.")
public record CheckScript(
        @Argument(label = "FILE", text = "The script, in UTF-8.") ScriptText script)
        implements Operation<SieveTopic, Operation.Done> {

    @Override
    public Done run(Call<SieveTopic> on) {
        var _ = SieveText.valid(script);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
