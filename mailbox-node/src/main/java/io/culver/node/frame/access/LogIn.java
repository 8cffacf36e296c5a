package io.culver.node.frame.access;

import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.login.AcceptedLogin;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Identity;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.Optional;

/**
 * Fails with {@code AUTHENTICATION_FAILED}, or with {@code LIMIT} after too many wrong passwords.
 */
@Description(
        name = "console login",
        right = Right.LOGIN,
        isForConsole = true,
        text = "Logs in to the console.")
public record LogIn(
        @Argument(text = "The login name; absent if the password is an administrator's token.")
                Optional<LoginName> account,
        @Argument(text = "The password, or the token.") Secret password,
        @Argument(text = "The TOTP code, if the account has a second factor.")
                Optional<Secret> code)
        implements Operation<AccessTopic, LogIn.LoggedIn> {
    /** The token for all further calls. */
    public record LoggedIn(Secret token) {}

    @Override
    public Audit audit() {
        Audit audit = Audit.of("log-in");
        return account.map(audit::withAccount).orElse(audit);
    }

    @Override
    public LoggedIn run(Call<AccessTopic> on) {
        Instant began = on.topic().clock().instant();
        ConsoleLogins logins = on.topic().logins();
        if (account.isEmpty()) {
            Administrator it =
                    on.topic()
                            .administrators()
                            .check(Token.parse(TextForms.format(password).strip()));
            if (on.topic().config().needsSecondFactor()) {
                throw new MailException(
                        MailError.PERMISSION_DENIED,
                        "administrators need an account with a second factor for the console");
            }
            return new LoggedIn(
                    logins.begin(
                            it.id(),
                            on.topic().callers().admitted(it, on.caller().address()),
                            it.tokenHash(),
                            began));
        }
        Secret whole =
                Secret.of(
                        TextForms.format(password)
                                + code.map(TextForms::format).orElse("").replace(" ", ""));
        AcceptedLogin login = on.topic().passwordCheck().check(account.get(), whole, on.caller());
        Identity user = login.identity();
        boolean hasFactor =
                on.topic().secondFactors().kind(user.account()) == SecondFactors.Kind.CODES;
        Caller caller = on.topic().callers().of(user.user(), user.account());
        return new LoggedIn(
                logins.beginByPassword(
                        login, caller, began, new ConsoleLogins.Way(hasFactor, false)));
    }

    @Override
    public void print(LoggedIn result, Output out) {}
}
