package io.culver.mailbox;

import io.culver.mailbox.directory.Accounts;
import io.culver.mailbox.directory.Authenticator;
import io.culver.mailbox.directory.Credentials;
import io.culver.mailbox.directory.FurtherCredentials;
import io.culver.mailbox.directory.Groups;
import io.culver.mailbox.directory.IdentitySources;
import io.culver.mailbox.directory.NameForms;
import io.culver.mailbox.directory.Passwords;
import io.culver.mailbox.directory.Recipients;
import io.culver.mailbox.directory.ScramLogins;
import io.culver.mailbox.grant.Grants;
import io.culver.mailbox.grpc.AdmissionGrpcService;
import io.culver.mailbox.grpc.DirectoryGrpcService;
import io.culver.mailbox.grpc.GroupAdministrationGrpcService;
import io.culver.mailbox.grpc.LimitAdministrationGrpcService;
import io.culver.mailbox.grpc.LoginAdministrationGrpcService;
import io.culver.mailbox.grpc.SessionAdministrationGrpcService;
import io.culver.mailbox.grpc.Streaming;
import io.culver.mailbox.limits.LoginHistoryLimits;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.login.LoginHistory;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.usecase.ExistingAccounts;
import io.culver.mailbox.usecase.IndexCopies;
import io.culver.mailbox.usecase.RevokedLogins;
import io.culver.mailbox.usecase.Watches;
import io.culver.model.admission.GuessMemory;
import io.grpc.BindableService;
import io.micrometer.core.instrument.Gauge;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Creates and owns the objects for accounts, passwords and logins. */
final class DirectoryParts implements AutoCloseable {
    private final ExecutorService recording =
            new ThreadPoolExecutor(
                    4,
                    4,
                    0,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(LoginHistoryLimits.RECORDED_LOGINS_QUEUE),
                    Thread.ofVirtual().factory(),
                    new ThreadPoolExecutor.DiscardPolicy());
    private final Passwords passwords;
    private final Accounts accounts;
    private final Grants grants;
    private final LoginHistory logins;
    private final List<BindableService> forNodes;
    private final List<BindableService> forOperators;

    DirectoryParts(
            NodeEnvironment node,
            IdentitySources identities,
            AccountOwners owners,
            Watches watches,
            IndexCopies indexCopies) {
        MailboxServiceConfig config = node.config();
        Store store = node.store();
        Clock clock = node.clock();
        RandomGenerator random = node.random();
        ExecutorService threads = node.threads().calls();
        var streaming = new Streaming(threads);
        passwords = config.passwords(clock, random, node.meters());
        accounts = new Accounts(store, owners, passwords, indexCopies::forget, clock, random);
        grants = grants(node);
        var revoked = new RevokedLogins(grants, watches.sessions());
        accounts.onAccessChange(revoked);
        var further =
                FurtherCredentials.in(
                        store.credentials(), threads, revoked::revoked, clock, random);
        ScramLogins scram = scram(node, further.stored());
        GuessMemory guesses = guesses(node);
        var authenticator =
                new Authenticator(
                        store.directory(),
                        passwords,
                        further,
                        scram,
                        identities,
                        accounts,
                        guesses::position);
        logins =
                new LoginHistory(
                        store, recording, clock, random, config.countries(), node.meters());
        node.threads().every(Duration.ofMinutes(10), () -> recording.execute(logins::writeCounted));
        forNodes =
                List.of(
                        new AdmissionGrpcService(guesses),
                        directory(node, identities, authenticator));
        forOperators =
                List.of(
                        new SessionAdministrationGrpcService(
                                accounts, watches.sessions(), revoked, streaming),
                        new LoginAdministrationGrpcService(accounts, further, logins),
                        new LimitAdministrationGrpcService(guesses, node.peers()),
                        new GroupAdministrationGrpcService(new Groups(store)));
    }

    private BindableService directory(
            NodeEnvironment node, IdentitySources identities, Authenticator authenticator) {
        ExecutorService threads = node.threads().calls();
        var forms = new NameForms(node.config().defaultDomain());
        return new DirectoryGrpcService(
                authenticator,
                passwords,
                logins,
                grants,
                node.clock(),
                accounts,
                new ExistingAccounts(node.store().accountLog(), threads),
                new Recipients(node.store(), accounts, forms, identities, node.clock()),
                new Streaming(threads));
    }

    private static Grants grants(NodeEnvironment node) {
        var grants = new Grants(node.store().grants(), node.clock(), node.random());
        node.threads()
                .every(
                        MailboxLimits.SWEEP_START,
                        MailboxLimits.SWEEP_ROUND,
                        () -> node.threads().calls().execute(grants::deleteOldRecords));
        return grants;
    }

    private ScramLogins scram(NodeEnvironment node, Credentials credentials) {
        var scram =
                new ScramLogins(
                        node.config().scram(),
                        node.store().directory(),
                        passwords,
                        credentials,
                        node.clock(),
                        node.random());
        accounts.onNewPassword(scram::learn);
        return scram;
    }

    private static GuessMemory guesses(NodeEnvironment node) {
        var guesses = new GuessMemory(node.clock(), node.random());
        Gauge.builder("culver_held_logins", guesses, it -> it.held().size())
                .register(node.meters());
        return guesses;
    }

    Accounts accounts() {
        return accounts;
    }

    Grants grants() {
        return grants;
    }

    List<BindableService> forNodes() {
        return forNodes;
    }

    List<BindableService> forOperators() {
        return forOperators;
    }

    @Override
    public void close() {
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
