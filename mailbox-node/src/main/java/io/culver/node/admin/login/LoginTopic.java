package io.culver.node.admin.login;

import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.history.Countries;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.session.OpenSessions;
import io.culver.accounts.session.RevokedLogins;
import io.culver.accounts.throttle.HeldLogins;
import io.culver.mailbox.MailboxService;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.Administrators;
import io.culver.node.frame.access.ConsoleLogins;
import io.culver.node.frame.access.LoginDemands;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** Credentials, logins and sessions. */
public record LoginTopic(
        AppPasswords appPasswords,
        SecondFactors secondFactors,
        LoginHistory history,
        RevokedLogins revoked,
        HeldLogins held,
        OpenSessions sessions,
        Countries countries,
        Clock clock,
        Access access,
        Administrators administrators,
        ConsoleLogins logins,
        OwnPassword ownPassword,
        LoginDemands demands,
        boolean authenticatesAnew)
        implements Topic {
    public static final Commands<LoginTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AddAppPassword.class,
                            BeginSecondFactor.class,
                            ConfirmSecondFactor.class,
                            DemandPassword.class,
                            DemandSignOn.class,
                            ShowDemands.class,
                            EndSessions.class,
                            ListAppPasswords.class,
                            ListHeldLogins.class,
                            ListLogins.class,
                            ListSessions.class,
                            StreamSessions.class,
                            ReleaseLogins.class,
                            RemoveSecondFactor.class,
                            RenewRecoveryCodes.class,
                            LockOutOthers.class,
                            RevokeAppPassword.class,
                            SetSecondFactor.class,
                            ShowSecondFactor.class),
                    Map.of(
                            "account app-password",
                            "Adds, lists and revokes app passwords: one for each mail client or device of a user.%n"
                                    + "They work like the account's password, also if it needs a second factor.",
                            "account demand",
                            "Sets and shows what a user must do at the next login to the console.",
                            "limit",
                            "Shows who must wait because of wrong passwords, and releases them.",
                            "second-factor",
                            "Sets up TOTP codes in two steps, so that nobody is locked out.",
                            "session",
                            "Lists and ends the sessions at all front ends."));

    public static LoginTopic of(MailboxService core, AccessTopic access) {

        return new LoginTopic(
                core.accounts().appPasswords(),
                core.accounts().secondFactors(),
                core.accounts().loginHistory(),
                core.accounts().revokedLogins(),
                new HeldLogins(core.accounts().throttle(), core.node().peers().throttles()),
                core.watches().sessions(),
                core.config().accounts().countries(),
                core.node().clock(),
                access.access(),
                access.administrators(),
                access.logins(),
                access.ownPassword(),
                access.demands(),
                access.authenticatesAnew());
    }
}
