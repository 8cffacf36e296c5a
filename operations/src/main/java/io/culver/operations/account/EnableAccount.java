package io.culver.operations.account;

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
