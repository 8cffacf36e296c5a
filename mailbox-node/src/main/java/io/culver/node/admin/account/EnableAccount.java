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
        name = "account enable",
        audit = "enable-account",
        right = Right.ACCOUNTS,
        text = "Accepts logins to a disabled account again.")
public record EnableAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<AccountTopic, Operation.Done> {
    @Override
    public Done run(Call<AccountTopic> on) {
        on.accounts().setDisabled(account, false);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("account %s enabled", account);
    }
}
