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
        name = "account shared",
        right = Right.ACCOUNTS,
        needs = Release.V0_2,
        text = {
            "Sets whether an account belongs to no user, such as info@example.org.",
            "Those who may use its mailboxes find them below Shared instead of Other Users."
        })
public record SetSharedAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "on|off", text = "Whether it belongs to no user.") Switch setting)
        implements Operation<AccountTopic, Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("set-metadata").withAccount(account);
    }

    @Override
    public Done run(Call<AccountTopic> on) {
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
