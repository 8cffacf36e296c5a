package io.culver.operations.login;

import io.culver.accounts.credential.OneTimeCode;
import io.culver.accounts.credential.SecondFactors;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.api.TextForms;

/** Stores nothing: the seed opens no account until {@link ConfirmSecondFactor} gets it. */
@Description(
        name = "second-factor begin",
        right = Right.ACCOUNTS,
        users = true,
        text = {
            "Prints a new seed for one-time codes, and its URI for an authenticator app.",
            "Logins stay as they are until a code is confirmed."
        })
public record BeginSecondFactor(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<BeginSecondFactor.Begun> {

    /** A seed, and the {@code otpauth} URI that contains it. */
    public record Begun(Seed seed, Secret uri) {}

    @Override
    public Audit audit() {
        return Audit.of("begin-second-factor").withAccount(account);
    }

    @Override
    public Begun run(Services on) {
        LoginName login = on.accounts().names().entry(account).login();
        Octets seed = on.get(SecondFactors.class).newSeed();
        return new Begun(
                new Seed(OneTimeCode.formatSeed(seed)),
                Secret.of(OneTimeCode.uri(login, seed).toString()));
    }

    @Override
    public void print(Begun begun, Output out) {
        out.line("%s", begun.seed().value());
        out.line("%s", TextForms.format(begun.uri()));
    }
}
