package io.culver.node.admin.login;

import io.culver.accounts.credential.OneTimeCode;
import io.culver.accounts.credential.SecondFactors;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.admin.account.Switch;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.util.Optional;

/** For administrators: it holds at once. Users take {@link BeginSecondFactor}. */
@Description(
        name = "account second-factor",
        audit = "set-second-factor",
        right = Right.ACCOUNTS,
        text = {
            "Sets whether the account's password alone is enough to log in.",
            "If it is not, mail clients need app passwords or access tokens."
        })
public record SetSecondFactor(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "on|off", text = "Whether the password alone is refused.") Switch state,
        @Argument(
                        option = "--codes",
                        text =
                                "Also accepts the password with a TOTP code of six digits behind it. Prints the otpauth URI for the user's authenticator app.")
                boolean codes)
        implements Operation<LoginTopic, SetSecondFactor.Result> {

    /** With codes, the URI for an authenticator app. Each call makes a new one. */
    public record Result(Optional<Secret> uri) {}

    @Override
    public Result run(Call<LoginTopic> on) {
        AccountId id = on.accounts().find(account);
        if (on.caller().owns(id)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "your own second factor needs your password: use second-factor confirm or remove");
        }
        SecondFactors factors = on.topic().secondFactors();
        Optional<Secret> uri = Optional.empty();
        if (state == Switch.OFF) {
            factors.remove(id);
        } else if (codes) {
            uri =
                    Optional.of(
                            Secret.of(
                                    OneTimeCode.uri(account, factors.requireWithCodes(id))
                                            .toString()));
        } else {
            factors.require(id);
        }
        return new Result(uri);
    }

    @Override
    public void print(Result result, Output out) {
        if (result.uri().isPresent()) {
            out.line("%s", TextForms.format(result.uri().get()));
        } else {
            out.line(
                    "password of %s %s",
                    account, state == Switch.ON ? "needs a second factor" : "is enough");
        }
    }
}
