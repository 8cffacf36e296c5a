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
        name = "account loss-notices",
        audit = "set-loss-notices",
        right = Right.ACCOUNTS,
        text = {
            "Sets whether an account gets a message when mail clients have deleted much of its mail.",
            "Turn it off where a program reads the INBOX. The timeline offers the undo either way."
        })
public record SetLossNotices(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "on|off", text = "Whether it gets them; a new account does.")
                Switch setting)
        implements Operation<SettingsTopic, Operation.Done> {

    @Override
    public Done run(Call<SettingsTopic> on) {
        on.topic().settings().setLossNotices(account, setting == Switch.ON);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line(
                "%s gets %s",
                account, setting == Switch.ON ? "notices of large losses" : "no notices of losses");
    }
}
