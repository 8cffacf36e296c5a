package io.culver.node.admin.account;

import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.stream.Collectors;

/**
 * Aliases outside the caller's domains are not restored. Fails with {@code NO_SUCH_ACCOUNT}, or
 * {@code ALREADY_EXISTS} if the name is taken again.
 */
@Description(
        name = "account undelete",
        audit = "undelete-account",
        right = Right.ACCOUNTS,
        text = "Restores a deleted account with its password and all its mail.")
public record UndeleteAccount(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<AccountTopic, Operation.Done> {
    @Override
    public Done run(Call<AccountTopic> on) {
        Access access = on.topic().access();
        on.accounts()
                .deletion()
                .undelete(
                        account,
                        entry -> {
                            if (on.hides(entry.account())) {
                                throw MailException.noSuchAccount();
                            }
                            access.requireUnprotected(on.caller(), entry.account());
                            entry.names().forEach(on.accounts().names()::requireNoGroup);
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
