package io.culver.operations.login;

import io.culver.accounts.credential.OneTimeCode;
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

/** Fails as {@link SecondFactors#confirm} and {@link OwnPassword#require} do. */
@Description(
        name = "second-factor confirm",
        right = Right.ACCOUNTS,
        users = true,
        text = {
            "Turns one-time codes on, if the authenticator app makes the right one.",
            "This ends the sessions that the password alone has opened."
        })
public record ConfirmSecondFactor(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "SEED", text = "The seed that begin has made.") Seed seed,
        @Argument(label = "CODE", text = "The six digits that the app shows now.") String code,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("confirm-second-factor").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        DirectoryEntry entry = on.accounts().names().entry(account);
        on.get(SecondFactors.class)
                .confirm(
                        entry.account(),
                        OneTimeCode.parseSeed(seed.value()),
                        code.replace(" ", ""),
                        () -> OwnPassword.require(on, entry, presentPassword));
        AccessTrail.record(on, entry.account(), AccessTrail.Kind.SECOND_FACTOR_ON);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("password of %s needs a one-time code", account);
    }
}
