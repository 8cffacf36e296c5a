package io.culver.standalone;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.AccountsConfig;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Store;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.QuotaLimits;
import io.culver.node.MailboxNode;
import io.culver.node.NodeSettings;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.Surroundings;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** A mailbox service without a server, whose operations tests run as any caller. */
public final class BareNode implements AutoCloseable {
    private final ManagedChannel noSearch = InProcessChannelBuilder.forName("no search").build();
    private final MailboxService service;
    private final MailboxNode node;

    public BareNode(Store store) {
        this(store, Clock.systemUTC());
    }

    public BareNode(Store store, Clock clock) {
        service =
                new MailboxService(
                        new MailboxServiceConfig(
                                AccountsConfig.of(1),
                                DataSize.ofMebibytes(64),
                                MailboxServiceConfig.RETENTION,
                                0,
                                MailboxServiceConfig.SCANNED_MESSAGES,
                                QuotaLimits.NONE,
                                Duration.ofDays(1),
                                false),
                        store,
                        Optional.empty(),
                        new SearchServiceClient(Nodes.one(noSearch)),
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                Peers.NONE,
                                clock,
                                new Random(),
                                new SimpleMeterRegistry(),
                                OpenTelemetry.noop().getTracer("test")));
        node =
                new MailboxNode(
                        service,
                        NodeSettings.STANDARD,
                        new Surroundings(
                                Path.of("target", "bare-node"),
                                () -> noSearch,
                                Nodes.one(noSearch),
                                Optional.empty(),
                                Sensors.NONE));
    }

    public MailboxNode node() {
        return node;
    }

    public Accounts accounts() {
        return service.accounts().accounts();
    }

    public MailboxService core() {
        return service;
    }

    @CanIgnoreReturnValue
    public <R extends Record> R run(Operation<?, R> operation, Caller caller) {
        return node.dispatcher().run(operation, caller);
    }

    public static Caller administratorOf(DomainName... domains) {
        Set<Right> rights = Set.of(Right.TOKEN, Right.LOOKUP, Right.ACCOUNTS);
        return new Caller(
                "test",
                Optional.empty(),
                Optional.empty(),
                rights,
                Set.of(domains),
                false,
                Optional.empty());
    }

    @Override
    public void close() {
        node.close();
        noSearch.shutdownNow();
    }
}
