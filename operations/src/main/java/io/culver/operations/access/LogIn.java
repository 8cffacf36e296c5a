package io.culver.operations.access;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.login.Identity;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Caller;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.api.TextForms;
import java.time.Clock;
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
        @Argument(text = "The one-time code, if the account has a second factor.")
                Optional<Secret> code)
        implements Operation<LogIn.LoggedIn> {
    /** The token for all further calls. */
    public record LoggedIn(Secret token) {}

    @Override
    public Audit audit() {
        Audit audit = Audit.of("log-in");
        return account.map(audit::withAccount).orElse(audit);
    }

    @Override
    public LoggedIn run(Services on) {
        Instant began = on.get(Clock.class).instant();
        ConsoleLogins logins = on.get(ConsoleLogins.class);
        if (account.isEmpty()) {
            Administrator it =
                    on.get(Administrators.class)
                            .check(Token.parse(TextForms.format(password).strip()));
            return new LoggedIn(logins.begin(it.id(), Callers.of(it), it.tokenHash(), began));
        }
        Secret whole =
                Secret.of(
                        TextForms.format(password)
                                + code.map(TextForms::format).orElse("").replace(" ", ""));
        Identity user = on.get(PasswordCheck.class).check(account.get(), whole, on.caller());
        Caller caller = on.get(Callers.class).of(user.user(), user.account());
        return new LoggedIn(
                logins.begin(user.account().toString(), caller, user.credential(), began));
    }

    @Override
    public void print(LoggedIn result, Output out) {}
}
