package io.culver.operations.account;

import io.culver.model.LoginName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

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
