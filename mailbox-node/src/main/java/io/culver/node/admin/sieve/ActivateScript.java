package io.culver.node.admin.sieve;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Fails with {@code NO_SUCH_TARGET}. */
@Description(
        name = "sieve activate",
        audit = "set-metadata",
        right = Right.CONTENT,
        users = true,
        byLink = true,
        text = "Filters arriving mail by this script, and by no other.")
public record ActivateScript(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "SCRIPT", text = "The name of the script.") ScriptName name,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<SieveTopic, Operation.Done> {

    @Override
    public Done run(Call<SieveTopic> on) {
        on.topic()
                .ownPassword()
                .require(
                        on.caller(),
                        on.accounts().names().entry(account),
                        presentPassword); // a script can forward
        UserScripts set = new StoredScripts(on, account).change(it -> it.activate(name));
        StoredScripts.confirm(on, account, PausedFilters.allOf(set, name));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
