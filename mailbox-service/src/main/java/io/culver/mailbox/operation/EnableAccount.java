package io.culver.mailbox.operation;

import io.culver.mailbox.operation.api.Argument;
import io.culver.mailbox.operation.api.Audit;
import io.culver.mailbox.operation.api.Description;
import io.culver.mailbox.operation.api.Operation;
import io.culver.mailbox.operation.api.Output;
import io.culver.mailbox.operation.api.Right;
import io.culver.mailbox.operation.api.Services;
import io.culver.model.LoginName;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account enable",
        right = Right.ACCOUNTS,
        text = "Accepts logins to a disabled account again.")
public record EnableAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("enable-account").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        on.accounts().setDisabled(account, false);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("account %s enabled", account);
    }
}
