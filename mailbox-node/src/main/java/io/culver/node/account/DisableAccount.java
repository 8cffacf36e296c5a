package io.culver.node.account;

import io.culver.model.LoginName;
import io.culver.model.Release;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account disable",
        right = Right.ACCOUNTS,
        needs = Release.V0_2,
        givesNoAccess = true,
        text = {
            "Refuses all logins to an account, and ends its sessions.",
            "Its mail is kept until the account is enabled or deleted."
        })
public record DisableAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<AccountTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("disable-account").withAccount(account);
    }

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
