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
        name = "account disable",
        audit = "disable-account",
        right = Right.ACCOUNTS,
        givesNoAccess = true,
        text = {
            "Refuses all logins to an account, and ends its sessions.",
            "Its mail is kept until the account is enabled or deleted.",
            "Its forwards, replies and shares are paused until 'account confirm'."
        })
public record DisableAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<AccountTopic, Operation.Done> {
    @Override
    public Done run(Call<AccountTopic> on) {
        on.accounts().setDisabled(account, true);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("account %s disabled", account);
    }
}
