package io.culver.standalone;

import io.culver.accounts.AccountsConfig;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.store.Store;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.QuotaLimits;
import io.culver.operations.access.AccessTopic;
import io.culver.operations.api.Caller;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Clock;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** A mailbox service without a server, whose operations tests run as any caller. */
final class BareNode implements AutoCloseable {
    private final ManagedChannel noSearch = InProcessChannelBuilder.forName("no search").build();
    private final MailboxService service;
    private final Services operator;

    BareNode(Store store) {
        service =
                new MailboxService(
                        new MailboxServiceConfig(
                                AccountsConfig.of(1),
                                DataSize.ofMebibytes(64),
                                MailboxServiceConfig.RETENTION,
                                0,
                                MailboxServiceConfig.SCANNED_MESSAGES,
                                QuotaLimits.NONE),
                        store,
                        new SearchServiceClient(Nodes.one(noSearch)),
                        Clock.systemUTC(),
                        new Random(),
                        new SimpleMeterRegistry(),
                        OpenTelemetry.noop().getTracer("test"));
        var parts = new Parts(service.parts());
        new AccessTopic().addTo(parts);
        operator = new Services(parts, Caller.OPERATOR);
    }

    Services operator() {
        return operator;
    }

    Services administratorOf(DomainName... domains) {
        Set<Right> rights = Set.of(Right.TOKEN, Right.LOOKUP, Right.ACCOUNTS);
        return operator.as(
                new Caller(
                        "test",
                        Optional.empty(),
                        Optional.empty(),
                        rights,
                        Set.of(domains),
                        false,
                        Optional.empty()));
    }

    @Override
    public void close() {
        service.close();
        noSearch.shutdownNow();
    }
}
