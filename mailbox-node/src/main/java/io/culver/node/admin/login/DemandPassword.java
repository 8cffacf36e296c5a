package io.culver.node.admin.login;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.account.Switch;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code CANNOT} for an account without a password in Culver. */
@Description(
        name = "account demand password",
        right = Right.ACCOUNTS,
        text = {
            "Demands a new password: the console serves the user only after they have chosen one.",
            "Mail clients keep working with the present one. A password that you set does not meet the demand."
        })
public record DemandPassword(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "on|off", text = "Whether it is demanded.") Switch state)
        implements Operation<LoginTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of(state == Switch.ON ? "demand-password" : "waive-password")
                .withAccount(account);
    }

    @Override
    public Done run(Call<LoginTopic> on) {
        DirectoryEntry user = on.accounts().names().entry(account);
        if (state == Switch.ON && !user.hasPassword()) {
            throw new MailException(
                    MailError.CANNOT,
                    "another system has the password of this account: demand a new one there");
        }
        on.topic().demands().demandPassword(user.account(), state == Switch.ON);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("%s %s choose a new password", account, state == Switch.ON ? "must" : "need not");
    }
}
