package io.culver.node.admin.login;

import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.Secret;
import io.culver.model.login.AppPassword;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Fails as {@link AppPasswords#add} does. */
@Description(
        name = "account app-password add",
        right = Right.ACCOUNTS,
        users = true,
        byLink = true,
        text = "Adds an app password and prints it. It cannot be shown again.")
public record AddAppPassword(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "DEVICE", text = "What the user calls it.") String name,
        @Argument(option = "--expires", label = "TIME", text = "When it ends.")
                Optional<Instant> expires,
        @Argument(
                        option = "--network",
                        label = "NETWORK",
                        text = "Accepts it only from there, such as 192.0.2.0/24. Repeatable.")
                List<Network> networks,
        @Argument(
                        option = "--read-only",
                        text = "Lets its sessions read mail, but change and send nothing.")
                boolean readOnly,
        @Argument(option = "--no-send", text = "Refuses it for sending through the MTA.")
                boolean noSend,
        @Argument(option = "--send-only", text = "Accepts it only for sending through the MTA.")
                boolean sendOnly,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<LoginTopic, AddAppPassword.Added> {

    /** The new password. */
    public record Added(Secret password) {}

    public AddAppPassword {
        networks =
                new AppPassword.Terms(
                                name,
                                expires,
                                networks,
                                AppPassword.Access.of(readOnly, noSend, sendOnly))
                        .networks();
    }

    public static AddAppPassword of(
            LoginName account, AppPassword.Terms terms, Optional<Secret> presentPassword) {
        return new AddAppPassword(
                account,
                terms.name(),
                terms.expires(),
                terms.networks(),
                terms.isReadOnly(),
                terms.access() == AppPassword.Access.NO_SEND,
                terms.access() == AppPassword.Access.SEND_ONLY,
                presentPassword);
    }

    @Override
    public Audit audit() {
        return Audit.of(noSend || sendOnly ? "add-restricted-app-password" : "add-app-password")
                .withAccount(account)
                .withCredential(name);
    }

    @Override
    public Added run(Call<LoginTopic> on) {
        var terms =
                new AppPassword.Terms(
                        name, expires, networks, AppPassword.Access.of(readOnly, noSend, sendOnly));
        DirectoryEntry entry = on.accounts().names().entry(account);
        on.topic().ownPassword().require(on.caller(), entry, presentPassword);
        return new Added(on.topic().appPasswords().add(entry.account(), terms));
    }

    @Override
    public void print(Added added, Output out) {
        out.line("%s", TextForms.format(added.password()));
    }
}
