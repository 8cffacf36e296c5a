package io.culver.mailbox.operation;

import io.culver.mailbox.operation.api.Argument;
import io.culver.mailbox.operation.api.Audit;
import io.culver.mailbox.operation.api.Description;
import io.culver.mailbox.operation.api.Operation;
import io.culver.mailbox.operation.api.Output;
import io.culver.mailbox.operation.api.Right;
import io.culver.mailbox.operation.api.Services;
import io.culver.model.LoginName;

/** Fails with {@code NO_SUCH_ACCOUNT} or {@code ALREADY_EXISTS}. */
@Description(
        name = "account rename",
        right = Right.ACCOUNTS,
        text = "Gives an account another login name. Its password, mail and aliases stay.")
public record RenameAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "NEW-NAME", text = "The new login name.") LoginName newName,
        @Argument(option = "--keep", text = "Keeps the old name as an alias.") boolean keep)
        implements Operation<Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("rename-account").withAccount(account).withNewName(newName);
    }

    @Override
    public Done run(Services on) {
        on.accounts().rename(account, newName, keep);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("account %s renamed to %s", account, newName);
    }
}
