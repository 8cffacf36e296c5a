package io.culver.operations.account;

import io.culver.mailbox.upkeep.MailSettings;
import io.culver.model.LoginName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account shared",
        right = Right.ACCOUNTS,
        text = {
            "Sets whether an account belongs to no user, such as info@example.org.",
            "Those who may use its mailboxes find them below Shared instead of Other Users."
        })
public record SetSharedAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "on|off", text = "Whether it belongs to no user.") Switch setting)
        implements Operation<Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("set-metadata").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        on.get(MailSettings.class).setShared(account, setting == Switch.ON);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line(
                "%s is %s",
                account, setting == Switch.ON ? "a shared account" : "the account of a user");
    }
}
