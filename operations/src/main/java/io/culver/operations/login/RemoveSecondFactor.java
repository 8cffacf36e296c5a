package io.culver.operations.login;

import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.operations.access.AccessTrail;
import io.culver.operations.access.OwnPassword;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.util.Optional;

/** Succeeds also if there is none. Fails as {@link OwnPassword#require} does. */
@Description(
        name = "second-factor remove",
        right = Right.SESSIONS,
        users = true,
        text = "Accepts the account's password alone again, such as after a lost phone.")
public record RemoveSecondFactor(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("remove-second-factor").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        DirectoryEntry entry = on.accounts().names().entry(account);
        SecondFactors factors = on.get(SecondFactors.class);
        if (factors.kind(entry.account()) != SecondFactors.Kind.NONE) {
            OwnPassword.require(on, entry, presentPassword);
            factors.remove(entry.account());
            AccessTrail.record(on, entry.account(), AccessTrail.Kind.SECOND_FACTOR_OFF);
        }
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("password of %s is enough", account);
    }
}
