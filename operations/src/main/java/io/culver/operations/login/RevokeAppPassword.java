package io.culver.operations.login;

import io.culver.accounts.credential.AppPasswords;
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

/** Fails with {@code CANNOT} if the account has none of this name. */
@Description(
        name = "account app-password revoke",
        right = Right.SESSIONS,
        users = true,
        text = "Deletes an app password, and ends the sessions that it opened.")
public record RevokeAppPassword(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "DEVICE", text = "What the user calls it.") String name)
        implements Operation<Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("revoke-app-password").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        AccountId id = on.accounts().find(account);
        on.get(AppPasswords.class).revoke(id, name);
        AccessTrail.record(on, id, AccessTrail.Kind.APP_PASSWORD_REVOKED, name);

        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("app password %s of %s revoked", name, account);
    }
}
