package io.culver.node.admin.login;

import io.culver.accounts.credential.OneTimeCode;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;

/** Stores nothing: the seed opens no account until {@link ConfirmSecondFactor} gets it. */
@Description(
        name = "second-factor begin",
        audit = "begin-second-factor",
        right = Right.ACCOUNTS,
        users = true,
        byLink = true,
        text = {
            "Prints a new seed for TOTP codes, and its URI for an authenticator app.",
            "Logins stay as they are until a code is confirmed."
        })
public record BeginSecondFactor(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<LoginTopic, BeginSecondFactor.Begun> {

    /** A seed, and the {@code otpauth} URI that contains it. */
    public record Begun(Seed seed, Secret uri) {}

    @Override
    public Begun run(Call<LoginTopic> on) {
        LoginName login = on.accounts().names().entry(account).login();
        Octets seed = on.topic().secondFactors().newSeed();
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
