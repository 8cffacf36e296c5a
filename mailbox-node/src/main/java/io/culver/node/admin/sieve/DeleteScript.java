package io.culver.node.admin.sieve;

import io.culver.model.LoginName;
import io.culver.model.sieve.ScriptName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_TARGET}, or {@code CANNOT} for the active script. */
@Description(
        name = "sieve delete",
        audit = "delete-script",
        right = Right.CONTENT,
        users = true,
        text = "Deletes a script that is not active.")
public record DeleteScript(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "SCRIPT", text = "The name of the script.") ScriptName name)
        implements Operation<SieveTopic, Operation.Done> {

    @Override
    public Done run(Call<SieveTopic> on) {
        new StoredScripts(on, account).change(it -> it.delete(name));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
