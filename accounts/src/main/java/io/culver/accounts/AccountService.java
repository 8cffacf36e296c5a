package io.culver.accounts;

import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.credential.SealedCredentials;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.EquivalentNames;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.directory.MailLifecycle;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.directory.Recipients;
import io.culver.accounts.directory.RecordedNames;
import io.culver.accounts.directory.RecordingDirectory;
import io.culver.accounts.directory.SharedWithAnyone;
import io.culver.accounts.domains.HostedDomains;
import io.culver.accounts.grpc.AdmissionGrpcService;
import io.culver.accounts.grpc.DirectoryGrpcService;
import io.culver.accounts.grpc.GroupAdministrationGrpcService;
import io.culver.accounts.grpc.LimitAdministrationGrpcService;
import io.culver.accounts.grpc.LoginAdministrationGrpcService;
import io.culver.accounts.grpc.SessionAdministrationGrpcService;
import io.culver.accounts.grpc.SubmissionGrpcService;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.accounts.login.Authenticator;
import io.culver.accounts.login.ExternalLogins;
import io.culver.accounts.login.PasswordLogins;
import io.culver.accounts.login.ScramLogins;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.session.Grants;
import io.culver.accounts.session.RevokedLogins;
import io.culver.accounts.session.SealedGrantKeys;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.throttle.Throttle;
import io.culver.storage.codec.SealingKeys;
import io.grpc.BindableService;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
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
                    Thread.ofVirtual().factory(),
                    new ThreadPoolExecutor.DiscardPolicy());
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    private final AccountStore store;
    private final HostedDomains domains;
    private final Passwords passwords;
    private final Accounts accounts;
    private final Grants grants;
    private final Throttle throttle;
    private final RevokedLogins revoked;
    private final LoginHistory logins;
    private final RecordedNames names;
    private final List<Object> parts = new ArrayList<>();
    private final List<BindableService> forNodes;
    private final List<BindableService> forOperators;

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
        var forms = new NameForms(config.defaultDomain());
        names = new RecordedNames(plainStore.registry(), plainStore.directory(), forms, clock);
        domains = domains(plainStore, forms, mail, node);
        store = decorated(plainStore, domains.directory(), config.credentialKeys(), clock);
        passwords =
                new Passwords(
                        clock, random, config.hashMemory(), config.hashingThreads(), node.meters());
        accounts = new Accounts(store, mail, passwords, clock, random);
        grants = grants(config.credentialKeys(), node);
        revoked = new RevokedLogins(grants, node.sessions());
        accounts.onAccessChange(revoked);
        var credentials = new CredentialRepository(store.credentials());
        var appPasswords =
                new AppPasswords(credentials, node.threads(), revoked::revoked, clock, random);
        var secondFactors = new SecondFactors(credentials, revoked::revoked, clock, random);
        var actingUsers = new ActingUsers(credentials, revoked::revoked);
        ScramLogins scram = scram(config.scram(), node, credentials);
        throttle = new Throttle(node.otherNodes(), clock, random, node.meters());
        var external = new ExternalLogins(identities, store.directory(), accounts);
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
        var authenticator =
                new Authenticator(store.directory(), byPassword, scram, external, actingUsers);
        logins = history(config, node);
        forNodes =
                List.of(
                        new AdmissionGrpcService(throttle),
                        new SubmissionGrpcService(throttle, authenticator, logins),
                        directory(node, forms, identities, authenticator));
        parts.addAll(List.of(forms, credentials, appPasswords, secondFactors, actingUsers));
        parts.add(authenticator);
        parts.addAll(List.of(config.countries(), node.sessions(), node.otherNodes()));
        forOperators =
                List.of(
                        new SessionAdministrationGrpcService(
                                accounts, node.sessions(), revoked, node.streams()),
                        new LoginAdministrationGrpcService(
                                accounts, appPasswords, secondFactors, actingUsers, logins),
                        new LimitAdministrationGrpcService(throttle, node.otherNodes()),
                        new GroupAdministrationGrpcService(new Groups(store)));
    }

    private HostedDomains domains(
            AccountStore plain, NameForms forms, MailLifecycle mail, AccountEnvironment node) {
        every(
                DomainLimits.QUOTA_CHECK,
                DomainLimits.QUOTA_CHECK,
                node.threads(),
                node.quotas()::check);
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

    private BindableService directory(
            AccountEnvironment node,
            NameForms forms,
            IdentitySources identities,
            Authenticator authenticator) {
        return new DirectoryGrpcService(
                throttle,
                authenticator,
                passwords,
                logins,
                grants,
                node.clock(),
                accounts,
                new Recipients(store, accounts, forms, identities, node.clock()),
                node.streams());
    }

    private Grants grants(SealingKeys keys, AccountEnvironment node) {
        var records = new SealedGrantKeys(store.grants(), keys, accounts::requireUpgraded);
        var signed = new Grants(records, node.clock(), node.random());
        every(
                AccountLimits.FIRST_CLEANUP,
                AccountLimits.CLEANUP_INTERVAL,
                node.threads(),
                signed::deleteOldRecords);
        return signed;
    }

    private LoginHistory history(AccountsConfig config, AccountEnvironment node) {
        var history =
                new LoginHistory(
                        store,
                        recording,
                        node.clock(),
                        node.random(),
                        config.countries(),
                        node.meters());
        Duration period = Duration.ofMinutes(10);
        every(period, period, recording, history::writeCounted);
        return history;
    }

    private void every(Duration first, Duration period, Executor threads, Runnable task) {
        var _ =
                timer.scheduleAtFixedRate(
                        () -> threads.execute(task),
                        first.toMillis(),
                        period.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    private ScramLogins scram(
            boolean isEnabled, AccountEnvironment node, CredentialRepository credentials) {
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

    public RecordedNames names() {
        return names;
    }

    public LoginHistory loginHistory() {
        return logins;
    }

    public Grants grants() {
        return grants;
    }

    public RevokedLogins revokedLogins() {
        return revoked;
    }

    /** The objects that operations work on. */
    public List<Object> parts() {
        var all =
                new ArrayList<Object>(
                        List.of(
                                store,
                                store.directory(),
                                store.registry(),
                                domains,
                                passwords,
                                accounts,
                                accounts.groups(),
                                grants,
                                revoked,
                                throttle,
                                logins));
        all.addAll(parts);
        return all;
    }

    /** The gRPC services for front ends and other nodes. The caller checks who calls them. */
    public List<BindableService> forNodes() {
        return forNodes;
    }

    /** The gRPC services for operators. The caller checks who calls them. */
    public List<BindableService> forOperators() {
        return forOperators;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        passwords.close();
        logins.flush();
        recording.shutdown();
        try {
            var _ =
                    recording.awaitTermination(
                            LoginHistoryLimits.RECORDING_TIME.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
