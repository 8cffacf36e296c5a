package io.culver.accounts;

import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.credential.CredentialChange;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.credential.SealedCredentials;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.EquivalentNames;
import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.directory.MailLifecycle;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.directory.Recipients;
import io.culver.accounts.directory.RecordingDirectory;
import io.culver.accounts.directory.SharedWithAnyone;
import io.culver.accounts.grpc.AdmissionGrpcService;
import io.culver.accounts.grpc.DirectoryGrpcService;
import io.culver.accounts.grpc.SubmissionGrpcService;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.hosting.DomainCaches;
import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.hosting.StandardQuotas;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.accounts.login.Authenticator;
import io.culver.accounts.login.ExternalLogins;
import io.culver.accounts.login.PasswordLogins;
import io.culver.accounts.login.ScramLogins;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.session.Grants;
import io.culver.accounts.session.MtaLogins;
import io.culver.accounts.session.PresentCredentials;
import io.culver.accounts.session.RevokedLogins;
import io.culver.accounts.session.SealedGrantKeys;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.throttle.Throttle;
import io.culver.model.AccountId;
import io.culver.model.SickNeighbour;
import io.culver.model.login.SessionEndReason;
import io.culver.runtime.Waits;
import io.culver.storage.codec.SealingKeys;
import io.grpc.BindableService;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Creates and owns the objects for accounts, passwords and logins. */
public final class AccountService implements AutoCloseable {
    private final ExecutorService recording =
            new ThreadPoolExecutor(
                    4,
                    4,
                    0,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(LoginHistoryLimits.RECORDED_LOGINS_QUEUE),
                    Thread.ofVirtual().factory());

    private final AccountStore store;
    private final HostedDomains domains;
    private final DomainCaches caches;
    private final Passwords passwords;
    private final Accounts accounts;
    private final Grants grants;
    private final Throttle throttle;
    private final IdentitySources.Passwords ldap;
    private final boolean hasSources;
    private final RevokedLogins revoked;
    private final LoginHistory logins;
    private final LoginsByAccountId names;
    private final NameForms forms;
    private final CredentialRepository credentials;
    private final AppPasswords appPasswords;
    private final SecondFactors secondFactors;
    private final ActingUsers actingUsers;
    private final Recipients recipients;
    private final Authenticator authenticator;
    private final MtaLogins mtaLogins;
    private final StandardQuotas quotas;
    private final List<BindableService> forNodes;

    /** Work that the node must repeat, with the time before it first runs. */
    public record Periodic(String name, Duration first, Duration period, Runnable work) {}

    /**
     * Creates the service.
     *
     * @param identities other systems that authenticate users; closed by the caller, after this
     */
    public AccountService(
            AccountsConfig config,
            AccountStore plainStore,
            IdentitySources identities,
            MailLifecycle mail,
            AccountEnvironment node) {
        Clock clock = node.clock();
        RandomGenerator random = node.random();
        quotas = node.quotas();
        forms = new NameForms(config.defaultDomain());
        names = new LoginsByAccountId(plainStore.registry(), plainStore.directory(), forms, clock);
        domains = domains(plainStore, mail, node);
        store = decorated(plainStore, domains.directory(), config.credentialKeys(), clock);
        passwords =
                new Passwords(
                        clock,
                        random,
                        config.hashMemory(),
                        config.hashingThreads(),
                        config.passwordsRemembered(),
                        node.meters());
        accounts = new Accounts(store, mail, passwords, clock, random);
        var grantRecords = new SealedGrantKeys(store.grants(), config.credentialKeys());
        grants = new Grants(grantRecords, clock, random);
        revoked = new RevokedLogins(grants, node.sessions());
        credentials = new CredentialRepository(store.credentials());
        appPasswords =
                new AppPasswords(credentials, node.threads(), revoked::revoked, clock, random);
        secondFactors = new SecondFactors(credentials, revoked::revoked, clock, random);
        actingUsers = new ActingUsers(credentials, revoked::revoked);
        ScramLogins scram = scram(config.scram(), node);
        ldap = identities.passwords();
        hasSources = ldap.hasEntries() || !identities.methods().isEmpty();
        throttle = new Throttle(node.otherNodes(), clock, random, node.meters());
        caches = caches(node);
        recipients = new Recipients(store, accounts, forms, identities, caches, clock);
        var external = external(identities);
        var byPassword =
                new PasswordLogins(
                        store.directory(),
                        passwords,
                        credentials,
                        appPasswords,
                        secondFactors,
                        scram,
                        external,
                        throttle.users()::position);
        authenticator =
                new Authenticator(store.directory(), byPassword, scram, external, actingUsers);
        logins = history(config, node);
        mtaLogins = new MtaLogins(store.registry(), presentCredentials(), clock);
        forNodes =
                List.of(
                        new AdmissionGrpcService(throttle),
                        new SubmissionGrpcService(throttle, authenticator, logins, mtaLogins),
                        directory(node, mail));
        connect(mail);
    }

    private LoginHistory history(AccountsConfig config, AccountEnvironment node) {
        return new LoginHistory(
                store,
                recording,
                node.clock(),
                node.random(),
                config.countries(),
                throttle::failedUsers,
                node.meters());
    }

    /** Sets how to find out that no node of the last release runs. That is never taken back. */
    public void upgradeEndsWhen(BooleanSupplier isFinalized) {
        var hasEnded = new AtomicBoolean();
        BooleanSupplier cached =
                () -> {
                    if (!hasEnded.get() && isFinalized.getAsBoolean()) {
                        hasEnded.set(true);
                    }
                    return hasEnded.get();
                };
        mtaLogins.relyOn(cached);
        recipients.leavers().relyOn(cached);
        accounts.groupTimes().relyOn(cached);
    }

    private ExternalLogins external(IdentitySources identities) {
        return new ExternalLogins(
                identities,
                store.directory(),
                accounts,
                recipients.holders(),
                recipients::isInheritedAlias);
    }

    private void connect(MailLifecycle mail) {
        accounts.onCreation(it -> {
            recipients.leavers().link(it);
            recipients.holders().note(it);
        });
        recipients.leavers().onChange(mail::followLeaving);
        accounts.onAccessChange(this::accessChanged);
        accounts.beforeNewPassword(
                it -> credentials.intend(it.account(), CredentialChange.PASSWORD_CHANGED));
        accounts.names().guard(caches.addresses()::requireFree);
        accounts.names().onLoss((before, _) -> revoked.endCached(before.account()));
        authenticator.refuse(caches::isSuspended);
        grants.refuse(caches::isSuspended);
        grants.compareWith(presentCredentials());
    }

    private DomainCaches caches(AccountEnvironment node) {
        return new DomainCaches(
                store.registry(),
                forms,
                it -> node.sessions().end(it, SessionEndReason.ACCOUNT_DISABLED),
                node.clock());
    }

    private void accessChanged(AccountId account, AccessChange change) {
        if (change == AccessChange.PASSWORD) {
            credentials.announce(account, CredentialChange.PASSWORD_CHANGED);
        }
        revoked.changed(account, change);
    }

    private HostedDomains domains(AccountStore plain, MailLifecycle mail, AccountEnvironment node) {

        var directory =
                new EquivalentNames(new RecordingDirectory(plain.directory(), names), forms);
        return new HostedDomains(
                plain.registry(),
                directory,
                forms,
                mail,
                node.quotas(),
                node.clock(),
                node.random());
    }

    private static AccountStore decorated(
            AccountStore plain, AccountDirectory directory, SealingKeys keys, Clock clock) {
        return new AccountStore(
                directory,
                new SealedCredentials(plain.credentials(), keys),
                plain.logins(),
                plain.grants(),
                new SharedWithAnyone(plain.sharing(), clock),
                plain.registry());
    }

    private BindableService directory(AccountEnvironment node, MailLifecycle mail) {
        return new DirectoryGrpcService(
                throttle,
                authenticator,
                passwords,
                logins,
                grants,
                node.clock(),
                accounts,
                mail,
                recipients,
                node.streams());
    }

    private ScramLogins scram(boolean isEnabled, AccountEnvironment node) {
        var scram =
                new ScramLogins(
                        isEnabled,
                        store.directory(),
                        passwords,
                        credentials,
                        node.clock(),
                        node.random());
        accounts.onNewPassword(scram::learn);
        return scram;
    }

    /**
     * The store as all others must use it: it knows the forms of a name, keeps the limits of
     * domains, and seals credentials.
     */
    public AccountStore store() {
        return store;
    }

    public Accounts accounts() {
        return accounts;
    }

    public HostedDomains domains() {
        return domains;
    }

    public DomainCaches caches() {
        return caches;
    }

    public LoginsByAccountId names() {
        return names;
    }

    public LoginHistory loginHistory() {
        return logins;
    }

    public Grants grants() {
        return grants;
    }

    public PresentCredentials presentCredentials() {
        return new PresentCredentials(store.directory(), credentials, names, standings());
    }

    public Standings standings() {
        return recipients.standings();
    }

    public RevokedLogins revokedLogins() {
        return revoked;
    }

    public NameForms forms() {
        return forms;
    }

    public Passwords passwords() {
        return passwords;
    }

    /** Adds a listener for the changes that this node makes, by whatever call. */
    public void onCredentialChange(CredentialChange.Listener listener) {
        credentials.onChange(listener);
    }

    /** The listener is called before each such change is stored, and can refuse it. */
    public void beforeCredentialChange(CredentialChange.Listener listener) {
        credentials.beforeChange(listener);
    }

    public CredentialRepository credentials() {
        return credentials;
    }

    public AppPasswords appPasswords() {
        return appPasswords;
    }

    public SecondFactors secondFactors() {
        return secondFactors;
    }

    public ActingUsers actingUsers() {
        return actingUsers;
    }

    public Recipients recipients() {
        return recipients;
    }

    public Authenticator authenticator() {
        return authenticator;
    }

    public Throttle throttle() {
        return throttle;
    }

    public List<Periodic> periodicWork() {
        Duration counting = Duration.ofMinutes(10);
        return List.of(
                new Periodic(
                        "domain-quotas",
                        DomainLimits.QUOTA_CHECK,
                        DomainLimits.QUOTA_CHECK,
                        quotas::check),
                new Periodic(
                        "domain-changes",
                        DomainLimits.CHANGE_CHECK,
                        DomainLimits.CHANGE_CHECK,
                        caches::check),
                new Periodic(
                        "grants",
                        AccountLimits.FIRST_CLEANUP,
                        AccountLimits.CLEANUP_INTERVAL,
                        grants::deleteOldRecords),
                new Periodic(
                        "grant-key",
                        AccountLimits.KEY_CHECK,
                        AccountLimits.KEY_CHECK,
                        grants::checkKey),
                new Periodic(
                        "unconfirmed-groups",
                        counting,
                        Duration.ofHours(1),
                        this::dropUnconfirmedGroups),
                new Periodic("login-counts", counting, counting, logins::writeCounted));
    }

    private void dropUnconfirmedGroups() {
        if (hasSources) {
            accounts.sourceGroups().dropDue();
        }
    }

    /** The gRPC services for front ends and other nodes. The caller checks who calls them. */
    public List<BindableService> forNodes() {
        return forNodes;
    }

    @Override
    public void close() {
        passwords.close();
        logins.flush();
        recording.shutdown();
        Waits.within(LoginHistoryLimits.RECORDING_TIME, recording::awaitTermination);
    }

    /** Sends no request. */
    public boolean hasLdapFailed() {
        return ldap.hasFailedLately();
    }

    /** Sends no request. */
    public List<SickNeighbour> slowServers() {
        return ldap.slowServers();
    }
}
