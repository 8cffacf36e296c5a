package io.culver.node.account;

import io.culver.model.LoginName;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account relink",
        right = Right.ACCOUNTS,
        text = {
            "Gives accounts to the LDAP entries that have their names now.",
            "Use it after a person's entry was deleted and made again. For another person, delete the account instead."
        })
public record RelinkAccount(
        @Argument(label = "NAME", text = "Login names.", repeats = true) LoginName account)
        implements Operation<AccountTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("relink-account").withAccount(account);
    }

    @Override
    public Done run(Call<AccountTopic> on) {
        on.topic().leavers().relink(on.accounts().find(account));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("account %s is linked anew at its next login", account);
    }
}
