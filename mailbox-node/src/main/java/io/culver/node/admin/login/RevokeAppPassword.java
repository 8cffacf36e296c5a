package io.culver.node.admin.login;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code CANNOT} if the account has none of this name. */
@Description(
        name = "account app-password revoke",
        right = Right.SESSIONS,
        users = true,
        givesNoAccess = true,
        byLink = true,
        text = "Deletes an app password, and ends the sessions that it opened.")
public record RevokeAppPassword(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "DEVICE", text = "What the user calls it.") String name)
        implements Operation<LoginTopic, Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("revoke-app-password").withAccount(account).withCredential(name);
    }

    @Override
    public Done run(Call<LoginTopic> on) {
        AccountId id = on.accounts().find(account);
        on.topic().appPasswords().revoke(id, name);

        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("app password %s of %s revoked", name, account);
    }
}
