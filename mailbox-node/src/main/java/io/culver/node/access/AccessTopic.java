package io.culver.node.access;

import io.culver.accounts.AccountService;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.source.oidc.CodeFlow;
import io.culver.accounts.store.AccountStore;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.round.Round;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.ThrottleLimits;
import io.culver.node.api.Commands;
import io.culver.node.api.Topic;
import io.culver.node.event.EventTopic;
import io.culver.node.trail.AccessTrail;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Who may do what. */
public record AccessTopic(
        Access access,
        Callers callers,
        Administrators administrators,
        ConsoleLogins logins,
        PasswordCheck passwordCheck,
        AccessTrail trail,
        LoginLinks links,
        SecondFactors secondFactors,
        Optional<CodeFlow> codeFlow,
        ConsoleConfig config,
        EventTopic events,
        Peers peers,
        Clock clock)
        implements Topic {
    public static final Commands<AccessTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AddAdministrator.class,
                            ListAdministrators.class,
                            RemoveAdministrator.class,
                            RenewToken.class,
                            ShowCaller.class,
                            LogIn.class,
                            LogOut.class,
                            BeginSingleSignOn.class,
                            EndSingleSignOn.class,
                            MakeLoginLink.class,
                            UseLoginLink.class,
                            AddSupport.class,
                            ListSupport.class,
                            RemoveSupport.class),
                    Map.of(
                            "support",
                            "Lets the administrators of a domain appoint its support.",
                            "administrator",
                            "Adds and removes those who steer Culver over HTTP.",
                            "caller",
                            "Shows who calls."));

    public static AccessTopic of(
            MailboxService core,
            EventTopic events,
            Consents consents,
            AccessTrail trail,
            ThrottleLimits limits,
            ConsoleConfig config) {
        AccountService accounts = core.accounts();
        AccountStore store = accounts.store();
        Clock clock = core.node().clock();
        RandomGenerator random = core.node().random();
        var administrators =
                new Administrators(store.registry(), core.node().peers(), clock, random);
        var logins = new ConsoleLogins(store.registry(), store.grants(), clock, random);

        var links = new LoginLinks(store.registry(), clock, random);
        accounts.accounts()
                .onAccessChange((account, change) -> {
                    if (change == AccessChange.DELETED) {
                        logins.forget(account);
                        links.forget(account);
                    }
                });

        return new AccessTopic(
                new Access(
                        store.directory(),
                        accounts.forms(),
                        administrators,
                        accounts.actingUsers(),
                        core.watches().sessions(),
                        consents),
                new Callers(administrators, logins, store.directory(), config.needsSecondFactor()),
                administrators,
                logins,
                new PasswordCheck(
                        accounts.throttle(),
                        limits,
                        accounts.authenticator(),
                        accounts.loginHistory()),
                trail,
                links,
                accounts.secondFactors(),
                accounts.authenticator().codeFlow(),
                config,
                events,
                core.node().peers(),
                clock);
    }

    CodeFlow requireCodeFlow() {
        return codeFlow.orElseThrow(
                () -> new MailException(MailError.CANNOT, "culver.console.client-id is not set"));
    }

    public OwnPassword ownPassword() {
        return new OwnPassword(passwordCheck);
    }

    @Override
    public List<Round> rounds() {
        return List.of(administrators.indexing());
    }
}
