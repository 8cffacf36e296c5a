package io.culver.operations.sieve;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.sieve.ScriptName;
import io.culver.operations.access.OwnPassword;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.util.Optional;

/** Fails with {@code NO_SUCH_TARGET}. */
@Description(
        name = "sieve activate",
        right = Right.CONTENT,
        users = true,
        text = "Filters arriving mail by this script, and by no other.")
public record ActivateScript(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "SCRIPT", text = "The name of the script.") ScriptName name,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("set-metadata").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        OwnPassword.require(
                on, on.accounts().names().entry(account), presentPassword); // a script can forward
        new StoredScripts(on, account).change(it -> it.activate(name));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
