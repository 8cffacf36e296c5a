package io.culver.operations.account;

import io.culver.accounts.credential.ActingUsers;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.operations.access.AccessTrail;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Such a user reaches all domains. Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account acts-for-others",
        right = Right.SYSTEM,
        text = {
            "Sets whether a user may log in to all other accounts with their own credentials.",
            "Programs that move mail, and groupware, need such a user. Each such login is logged."
        })
public record SetActsForOthers(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "on|off", text = "Whether the user may.") Switch setting)
        implements Operation<Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("set-acts-for-others").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        AccountId id = on.accounts().find(account);
        if (setting == Switch.ON) {
            on.get(ActingUsers.class).add(id);
        } else {
            on.get(ActingUsers.class).remove(id);
        }
        AccessTrail.record(
                on,
                id,
                setting == Switch.ON
                        ? AccessTrail.Kind.ACTS_FOR_OTHERS_ON
                        : AccessTrail.Kind.ACTS_FOR_OTHERS_OFF);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line(
                "%s %s",
                account, setting == Switch.ON ? "may act for others" : "acts for nobody else");
    }
}
