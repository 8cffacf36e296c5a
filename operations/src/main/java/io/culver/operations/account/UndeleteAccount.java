package io.culver.operations.account;

import io.culver.model.LoginName;
import io.culver.operations.access.Access;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.util.stream.Collectors;

/**
 * Aliases outside the caller's domains are not restored. Fails with {@code NO_SUCH_ACCOUNT}, or
 * {@code ALREADY_EXISTS} if the name is taken again.
 */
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
        Access access = on.get(Access.class);
        on.accounts()
                .deletion()
                .undelete(
                        account,
                        entry -> {
                            access.requireUnprotected(on.caller(), entry.account());
                            return entry.with(
                                    entry.login(),
                                    entry.aliases().stream()
                                            .filter(it -> access.has(on.caller(), it))
                                            .collect(Collectors.toSet()));
                        });
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("account %s restored", account);
    }
}
