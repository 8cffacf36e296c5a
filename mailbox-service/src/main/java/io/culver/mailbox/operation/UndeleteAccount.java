package io.culver.mailbox.operation;

import io.culver.mailbox.operation.api.Argument;
import io.culver.mailbox.operation.api.Audit;
import io.culver.mailbox.operation.api.Description;
import io.culver.mailbox.operation.api.Operation;
import io.culver.mailbox.operation.api.Output;
import io.culver.mailbox.operation.api.Right;
import io.culver.mailbox.operation.api.Services;
import io.culver.model.LoginName;

/** Fails with {@code NO_SUCH_ACCOUNT}, or {@code ALREADY_EXISTS} if the name is taken again. */
@Description(
        name = "account undelete",
        right = Right.ACCOUNTS,
        text = "Restores a deleted account with its password and all its mail.")
public record UndeleteAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("undelete-account").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        on.accounts().deletion().undelete(account);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("account %s restored", account);
    }
}
