package io.culver.node.admin.login;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.login.SessionFilter;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * As {@link EndSessions}, but the caller's own login to the console continues, and single sign-on
 * needs a new authentication afterwards. It also revokes the recovery codes and the administrator's
 * token: nobody can tell whether they were copied.
 */
@Description(
        name = "console lock-out",
        audit = "end-sessions",
        right = Right.SESSIONS,
        users = true,
        isForConsole = true,
        givesNoAccess = true,
        byLink = true,
        text =
                "Ends all sessions of an account, except the caller's login to the console, and revokes its recovery codes and token.")
public record LockOutOthers(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(text = "The token of that login.") Secret token)
        implements Operation<LoginTopic, LockOutOthers.Ended> {
    /** The caller's token from now on, and the number of front ends that did not respond. */
    public record Ended(Secret token, int silentFrontEnds) {}

    @Override
    public Ended run(Call<LoginTopic> on) {
        AccountId id = on.accounts().find(account);
        // First, so that no single sign-on fits between the two steps.
        if (on.topic().authenticatesAnew()) {
            on.topic().demands().demandSignOn(id, true);
        }
        var silent = new AtomicInteger();
        var all = new SessionFilter.OfAccount(id);
        Runnable ending =
                () -> {
                    on.topic().secondFactors().revokeRecoveryCodes(id);
                    on.topic().administrators().revokeToken(id);
                    silent.set(on.topic().revoked().end(all).silentFrontEnds());
                };
        if (on.caller().owns(id)) {
            return new Ended(on.topic().logins().keepOnly(token, id, ending), silent.get());
        }
        ending.run();
        return new Ended(token, silent.get());
    }

    @Override
    public void print(Ended ended, Output out) {}
}
