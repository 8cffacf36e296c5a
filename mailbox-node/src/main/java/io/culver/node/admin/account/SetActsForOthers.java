package io.culver.node.admin.account;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Such a user reaches all domains. Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account acts-for-others",
        audit = "set-acts-for-others",
        right = Right.SYSTEM,
        text = {
            "Sets whether a user may log in to all other accounts with their own credentials.",
            "Programs that move mail, and groupware, need such a user. Each such login is logged."
        })
public record SetActsForOthers(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "on|off", text = "Whether the user may.") Switch setting)
        implements Operation<SettingsTopic, Operation.Done> {

    @Override
    public Done run(Call<SettingsTopic> on) {
        AccountId id = on.accounts().find(account);
        if (setting == Switch.ON) {
            on.topic().actingUsers().add(id);
        } else {
            on.topic().actingUsers().remove(id);
        }
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line(
                "%s %s",
                account, setting == Switch.ON ? "may act for others" : "acts for nobody else");
    }
}
