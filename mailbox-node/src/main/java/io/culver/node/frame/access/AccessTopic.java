package io.culver.node.frame.access;

import io.culver.accounts.AccountService;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.source.oidc.CodeFlow;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.model.login.ThrottleLimits;
import io.culver.node.feature.webhook.WebhookTopic;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.audit.AccessTrail;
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
        Appointments appointments,
        Dismissals dismissals,
        ConsoleLogins logins,
        PasswordCheck passwordCheck,
        AccessTrail trail,
        LoginLinks links,
        LoginDemands demands,
        SecondFactors secondFactors,
        Optional<CodeFlow> codeFlow,
        ConsoleConfig config,
        WebhookTopic events,
        StoreCopy copy,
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
            WebhookTopic events,
            Consents consents,
            AccessTrail trail,
            ThrottleLimits limits,
            List<Network> trusted,
            ConsoleConfig config) {
        AccountService accounts = core.accounts();
        AccountStore store = accounts.store();
        Clock clock = core.node().clock();
        RandomGenerator random = core.node().random();
        var administrators = administratorsOf(accounts, clock, random);
        ConsoleLogins logins = loginsOf(core.accounts(), clock, random);
        var links = new LoginLinks(store.registry(), clock, random);
        var demands = new LoginDemands(store.registry(), clock);
        var callers =
                new Callers(
                        administrators,
                        logins,
                        demands,
                        store.directory(),
                        accounts.forms(),
                        accounts.standings(),
                        config.needsSecondFactor());
        var dismissals = new Dismissals(administrators, logins, events);
        var appointments = new Appointments(administrators, dismissals, accounts.forms());
        var topic =
                new AccessTopic(
                        new Access(
                                store.directory(),
                                accounts.forms(),
                                administrators,
                                accounts.actingUsers(),
                                core.watches().sessions(),
                                consents),
                        callers,
                        administrators,
                        appointments,
                        dismissals,
                        logins,
                        new PasswordCheck(
                                accounts.throttle(),
                                limits,
                                trusted,
                                accounts.authenticator(),
                                accounts.loginHistory()),
                        trail,
                        links,
                        demands,
                        accounts.secondFactors(),
                        accounts.authenticator().codeFlow(),
                        config,
                        events,
                        core.copy(),
                        clock);
        topic.hookInto(accounts);
        return topic;
    }

    private void hookInto(AccountService accounts) {
        events.receiverOwners().askAt(new OwnerRights(administrators, callers));
        accounts.domains().watch(appointments);
        accounts.accounts().onAccessChange(this::accessChanged);
        accounts.accounts().beforeNewPassword(it -> demands.retire(it.account(), it.hash()));
        if (authenticatesAnew()) {
            accounts.authenticator().guardSignOns(demands::checkSignOn);
        }
    }

    private void accessChanged(AccountId account, AccessChange change) {
        if (change == AccessChange.DELETED) {
            logins.forget(account.toString());
            links.forget(account);
            if (!copy.isHeld()) {
                // A pack could bring the account's id back with another password.
                administrators
                        .ofIfSound(account)
                        .filter(Administrator::isOfficer)
                        .ifPresent(_ -> dismissals.unlink(account));
            }
        }
    }

    /**
     * A standby leaves administrators as its primary has them: it also erases accounts to copy them
     * anew.
     */
    @Override
    public void erase(DirectoryEntry entry) {
        if (!copy.isHeld()) {
            appointments.end(entry.account());
            dismissals.unlink(entry.account());
        }
    }

    CodeFlow requireCodeFlow() {
        return codeFlow.orElseThrow(
                () -> new MailException(MailError.CANNOT, "culver.console.client-id is not set"));
    }

    /** Whether there is a single sign-on of which a new authentication can be demanded. */
    public boolean authenticatesAnew() {
        return codeFlow.filter(CodeFlow::authenticatesAnew).isPresent();
    }

    private static Administrators administratorsOf(
            AccountService accounts, Clock clock, RandomGenerator random) {
        AccountStore store = accounts.store();
        var own =
                new AdministratorAccounts(
                        store.directory(), accounts.names(), accounts.standings());
        return new Administrators(store.registry(), own, clock, random);
    }

    private static ConsoleLogins loginsOf(
            AccountService accounts, Clock clock, RandomGenerator random) {
        AccountStore store = accounts.store();
        return new ConsoleLogins(
                store.registry(), store.grants(), accounts.presentCredentials(), clock, random);
    }

    public OwnPassword ownPassword() {
        return new OwnPassword(passwordCheck);
    }

    @Override
    public List<Round> rounds() {
        return List.of(administrators.indexing());
    }
}
