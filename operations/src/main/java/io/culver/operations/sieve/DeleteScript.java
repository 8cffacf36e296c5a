package io.culver.operations.sieve;

import io.culver.model.LoginName;
import io.culver.model.sieve.ScriptName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Fails with {@code NO_SUCH_TARGET}, or {@code CANNOT} for the active script. */
@Description(
        name = "sieve delete",
        right = Right.CONTENT,
        users = true,
        text = "Deletes a script that is not active.")
public record DeleteScript(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "SCRIPT", text = "The name of the script.") ScriptName name)
        implements Operation<Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("delete-script").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        new StoredScripts(on, account).change(it -> it.delete(name));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
