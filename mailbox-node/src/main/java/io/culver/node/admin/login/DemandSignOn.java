package io.culver.node.admin.login;

import io.culver.model.AccountId;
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

/** Fails with {@code CANNOT} if no provider could meet the demand. */
@Description(
        name = "account demand sign-on",
        right = Right.ACCOUNTS,
        text = {
            "Demands a new authentication: the console's single sign-on refuses the sessions that the provider has now.",
            "A lock-out in the console does so, too. Logins that are open stay until session end."
        })
public record DemandSignOn(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "on|off", text = "Whether it is demanded.") Switch state)
        implements Operation<LoginTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of(state == Switch.ON ? "demand-sign-on" : "waive-sign-on")
                .withAccount(account);
    }

    @Override
    public Done run(Call<LoginTopic> on) {
        AccountId id = on.accounts().find(account);
        if (state == Switch.ON && !on.topic().authenticatesAnew()) {
            throw new MailException(
                    MailError.CANNOT,
                    "the console has no single sign-on, or its provider authenticates nobody anew");
        }
        on.topic().demands().demandSignOn(id, state == Switch.ON);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("%s %s be authenticated anew", account, state == Switch.ON ? "must" : "need not");
    }
}
