package io.culver.node.sieve;

import io.culver.model.LoginName;
import io.culver.model.sieve.ScriptName;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Fails with {@code NO_SUCH_TARGET}, or {@code CANNOT} for the active script. */
@Description(
        name = "sieve delete",
        right = Right.CONTENT,
        users = true,
        text = "Deletes a script that is not active.")
public record DeleteScript(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "SCRIPT", text = "The name of the script.") ScriptName name)
        implements Operation<SieveTopic, Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("delete-script").withAccount(account);
    }

    @Override
    public Done run(Call<SieveTopic> on) {
        new StoredScripts(on, account).change(it -> it.delete(name));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
