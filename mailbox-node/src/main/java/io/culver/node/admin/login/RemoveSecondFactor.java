package io.culver.node.admin.login;

import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Succeeds also if there is none. Fails as {@link OwnPassword#require} does. */
@Description(
        name = "second-factor remove",
        audit = "remove-second-factor",
        right = Right.SESSIONS,
        users = true,
        byLink = true,
        text = "Accepts the account's password alone again, such as after a lost phone.")
public record RemoveSecondFactor(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<LoginTopic, Operation.Done> {

    @Override
    public Done run(Call<LoginTopic> on) {
        DirectoryEntry entry = on.accounts().names().entry(account);
        SecondFactors factors = on.topic().secondFactors();
        if (factors.kind(entry.account()) != SecondFactors.Kind.NONE) {
            on.topic().ownPassword().require(on.caller(), entry, presentPassword);
            factors.remove(entry.account());
        }
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("password of %s is enough", account);
    }
}
