package io.culver.node.admin.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.AccountsConfig;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.QuotaLimits;
import io.culver.model.SearchCriteria;
import io.culver.model.Secret;
import io.culver.model.login.ThrottleLimits;
import io.culver.node.MailboxNode;
import io.culver.node.NodeSettings;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.access.ConsoleConfig;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.Surroundings;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** A mailbox node with the memory store, which callers reach as an HTTP front end does. */
public final class TestNode implements AutoCloseable {
    static final Secret PASSWORD = Secret.of("correct horse");

    private final MailboxService mailbox;
    public final MailboxNode node;
    private final Server server;
    private final ManagedChannel channel;

    public TestNode(Path data) throws IOException {
        this(data, MemoryStore.open(), Clock.systemUTC());
    }

    public TestNode(Path data, Store store, Clock clock) throws IOException {
        var config =
                new MailboxServiceConfig(
                        AccountsConfig.of(1).withCheapHashes(),
                        DataSize.ofMebibytes(16),
                        MailboxServiceConfig.RETENTION,
                        0,
                        0,
                        QuotaLimits.NONE,
                        Duration.ofDays(1),
                        false);
        mailbox =
                new MailboxService(
                        config,
                        store,
                        Optional.empty(),
                        new NoSearch(),
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                Peers.NONE,
                                clock,
                                new SecureRandom(),
                                new SimpleMeterRegistry(),
                                OpenTelemetry.noop().getTracer("")));
        String name = InProcessServerBuilder.generateName();
        var own = InProcessChannelBuilder.forName(name).build();
        channel = own;
        var limits = new ThrottleLimits(Duration.ofMillis(1), Duration.ofMillis(2), 1, 20);
        NodeSettings usual = NodeSettings.STANDARD;
        var settings =
                new NodeSettings(
                        usual.standardExpiry(),
                        usual.spamFilter(),
                        usual.outside(),
                        limits,
                        usual.trustedNetworks(),
                        usual.passwordRules(),
                        usual.sieve(),
                        usual.relay(),
                        usual.site(),
                        ConsoleConfig.STANDARD,
                        Optional.empty(),
                        RetentionRange.ANY,
                        usual.pushContact(),
                        usual.fourEyes(),
                        usual.allowsPlainStore());
        node =
                new MailboxNode(
                        mailbox,
                        settings,
                        new Surroundings(
                                data, () -> own, Nodes.one(own), Optional.empty(), Sensors.NONE));
        server =
                InProcessServerBuilder.forName(name)
                        .executor(mailbox.threads())
                        .addServices(node.services())
                        .build()
                        .start();
    }

    public static final class NoSearch implements TextSearch {
        @Override
        public Answer query(
                AccountId account,
                List<SearchCriteria> criteria,
                ModSeq minSeq,
                Duration patience,
                Supplier<Optional<TextSearch.Answer>> scan) {
            throw new MailException(MailError.UNAVAILABLE, "No search service");
        }

        @Override
        public void advance(AccountId account, ModSeq seq) {}
    }

    public MailboxService core() {
        return mailbox;
    }

    public Accounts accounts() {
        return mailbox.accounts().accounts();
    }

    /** Runs an operation as the operator. */
    <R extends Record> R run(Operation<?, R> operation) {
        return node.dispatcher().run(operation, Caller.OPERATOR);
    }

    <R extends Record> R run(Operation<?, R> operation, Continuation task, Consumer<R> progress) {
        return node.dispatcher().run(operation, Caller.OPERATOR, task, progress);
    }

    public LoginName add(String name) {
        run(AddAccounts.of(new LoginName(name), PASSWORD));
        return new LoginName(name);
    }

    boolean has(String name) {
        return mailbox.accounts().store().directory().find(new LoginName(name)).isPresent();
    }

    /** A new administrator of these domains, or of all. */
    public OperationsClient administrator(String name, String... domains) {
        var add =
                AddAdministrator.of(
                        new LoginName(name),
                        Stream.of(domains).map(DomainName::new).toList(),
                        false,
                        false,
                        Optional.empty());
        return client(Optional.of(run(add).token()));
    }

    /** A user who has logged in to the console. */
    OperationsClient user(LoginName name, Secret password) {
        var login = new LogIn(Optional.of(name), password, Optional.empty());
        return client(Optional.of(client(Optional.empty()).run(login).token()));
    }

    private OperationsClient client(Optional<Secret> token) {
        return OperationsClient.of(
                _ -> channel,
                token.map(TextForms::format),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
    }

    static StoredFile upload(OperationsClient client, CharSequence text) throws IOException {
        return client.upload(
                "accounts.csv",
                new ByteArrayInputStream(text.toString().getBytes(StandardCharsets.UTF_8)));
    }

    static MailException assertFails(MailError error, Executable call) {
        MailException failure = assertThrows(MailException.class, call);
        assertEquals(error, failure.error(), failure::getMessage);
        return failure;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        node.close();
    }
}
