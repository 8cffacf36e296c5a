package io.culver.node.admin.sieve;

import io.culver.model.LoginName;
import io.culver.model.sieve.UserScripts;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Succeeds also if no script is active. */
@Description(
        name = "sieve deactivate",
        audit = "set-metadata",
        right = Right.CONTENT,
        users = true,
        byLink = true,
        text = "Ends filtering. The scripts stay.")
public record DeactivateScript(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<SieveTopic, Operation.Done> {

    @Override
    public Done run(Call<SieveTopic> on) {
        new StoredScripts(on, account).change(_ -> UserScripts.deactivate());
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
