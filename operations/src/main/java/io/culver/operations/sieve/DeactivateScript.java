package io.culver.operations.sieve;

import io.culver.model.LoginName;
import io.culver.model.sieve.UserScripts;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Succeeds also if no script is active. */
@Description(
        name = "sieve deactivate",
        right = Right.CONTENT,
        users = true,
        text = "Ends filtering. The scripts stay.")
public record DeactivateScript(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("set-metadata").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        new StoredScripts(on, account).change(_ -> UserScripts.deactivate());
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
