package io.culver.node.admin.account;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** As {@link SetPassword}, but the caller's own login to the console continues. */
@Description(
        name = "console password",
        audit = "set-password",
        right = Right.ACCOUNTS,
        users = true,
        isForConsole = true,
        byLink = true,
        forNewPassword = true,
        text = "Changes the caller's password, and ends their other logins to the console.")
public record ChangeOwnPassword(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(text = "The new password.") Secret password,
        @Argument(text = OwnPassword.HELP) Optional<Secret> presentPassword,
        @Argument(text = "The token of the caller's login.") Secret token)
        implements Operation<PasswordTopic, LogIn.LoggedIn> {
    @Override
    public LogIn.LoggedIn run(Call<PasswordTopic> on) {
        DirectoryEntry user = on.accounts().names().entry(account);
        var chosen = ChosenPassword.check(on, user, Optional.of(password), presentPassword);
        return new LogIn.LoggedIn(
                on.topic().logins().keepOnly(token, user.account(), chosen::store));
    }

    @Override
    public void print(LogIn.LoggedIn result, Output out) {}
}
