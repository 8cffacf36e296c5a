package io.culver.node.admin.account;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.audit.AccessEvent;
import io.culver.node.frame.audit.AccessTrail;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account relink",
        audit = "relink-account",
        right = Right.ACCOUNTS,
        text = {
            "Gives accounts to those who have their names now, in LDAP or at the OpenID provider.",
            "Use it after a person was deleted there and added again. For another person, delete the account instead."
        })
public record RelinkAccount(
        @Argument(label = "NAME", text = "Login names.", repeats = true) LoginName account)
        implements Operation<PasswordTopic, Operation.Done> {
    @Override
    public Done run(Call<PasswordTopic> on) {
        AccountId id = on.accounts().find(account);

        // Another password will open the account.
        on.topic()
                .trail()
                .record(id, AccessEvent.of(AccessTrail.Kind.PASSWORD_CHANGED, "account relink"));
        on.topic().leavers().relink(id);
        on.topic().leavers().link(on.accounts().names().entry(account));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("account %s is linked anew at its next login", account);
    }
}
