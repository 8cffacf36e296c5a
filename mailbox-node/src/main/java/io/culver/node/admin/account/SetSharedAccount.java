package io.culver.node.admin.account;

import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account shared",
        audit = "set-metadata",
        right = Right.ACCOUNTS,
        text = {
            "Sets whether an account belongs to no user, such as info@example.org.",
            "Those who may use its mailboxes find them below Shared instead of Other Users."
        })
public record SetSharedAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "on|off", text = "Whether it belongs to no user.") Switch setting)
        implements Operation<SettingsTopic, Operation.Done> {

    @Override
    public Done run(Call<SettingsTopic> on) {
        on.topic().settings().setShared(account, setting == Switch.ON);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line(
                "%s is %s",
                account, setting == Switch.ON ? "a shared account" : "the account of a user");
    }
}
