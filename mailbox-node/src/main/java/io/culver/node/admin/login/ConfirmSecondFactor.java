package io.culver.node.admin.login;

import io.culver.accounts.credential.OneTimeCode;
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

/** Fails as {@link SecondFactors#confirm} and {@link OwnPassword#require} do. */
@Description(
        name = "second-factor confirm",
        audit = "confirm-second-factor",
        right = Right.ACCOUNTS,
        users = true,
        byLink = true,
        text = {
            "Turns TOTP codes on, if the authenticator app makes the right one.",
            "This ends the sessions that the password alone has opened."
        })
public record ConfirmSecondFactor(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "SEED", text = "The seed that begin has made.") Seed seed,
        @Argument(label = "CODE", text = "The six digits that the app shows now.") String code,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<LoginTopic, Operation.Done> {

    @Override
    public Done run(Call<LoginTopic> on) {
        DirectoryEntry entry = on.accounts().names().entry(account);
        on.topic()
                .secondFactors()
                .confirm(
                        entry.account(),
                        OneTimeCode.parseSeed(seed.value()),
                        code.replace(" ", ""),
                        () ->
                                on.topic()
                                        .ownPassword()
                                        .require(on.caller(), entry, presentPassword));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("password of %s needs a one-time code", account);
    }
}
