package io.culver.node.admin.account;

import io.culver.accounts.AccountService;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.source.Leavers;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.MailboxService;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.ConsoleLogins;
import io.culver.node.frame.access.LoginDemands;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.audit.AccessTrail;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/** The passwords of accounts. */
public record PasswordTopic(
        Passwords passwords,
        PasswordRules passwordRules,
        OtherCredentials otherCredentials,
        Leavers leavers,
        NameForms forms,
        Access access,
        OwnPassword ownPassword,
        ConsoleLogins logins,
        LoginDemands demands,
        AccessTrail trail,
        StoredFiles files,
        Executor threads)
        implements Topic, FileRun.Needs {
    public static final Commands<PasswordTopic> COMMANDS =
            new Commands<>(
                    List.of(ChangeOwnPassword.class, RelinkAccount.class, SetPassword.class),
                    Map.of());

    public static PasswordTopic of(
            MailboxService core, AccessTopic access, StoredFiles files, PasswordRules rules) {
        AccountService accounts = core.accounts();
        return new PasswordTopic(
                accounts.passwords(),
                rules,
                new OtherCredentials(
                        accounts.appPasswords(), accounts.secondFactors(), access.administrators()),
                accounts.recipients().leavers(),
                accounts.forms(),
                access.access(),
                access.ownPassword(),
                access.logins(),
                access.demands(),
                access.trail(),
                files,
                core.threads());
    }

    /** A password in Culver takes precedence over LDAP, and would outlast the user's end there. */
    void requireOutsideLdap(DirectoryEntry user, NewAccount.Credential next) {
        if (!next.equals(new NewAccount.Credential.Hash("*")) && leavers.mayKnow(user)) {
            throw new MailException(
                    MailError.CANNOT,
                    "LDAP decides about this account: change the password there. A password in Culver would outlast the user's removal from LDAP; if you want that, add --leave-ldap");
        }
    }
}
