package io.culver.search;

import io.culver.accounts.AccountsConfig;
import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Store;
import io.culver.model.DataSize;
import io.culver.model.QuotaLimits;
import io.culver.proto.routing.Nodes;
import io.grpc.Channel;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** A mailbox service without other nodes, for tests of both services. */
final class PlainMailboxService {
    private PlainMailboxService() {}

    static MailboxService on(Store store, Channel toSearch) {
        return new MailboxService(
                new MailboxServiceConfig(
                        AccountsConfig.of(1).withCheapHashes(),
                        DataSize.ofMebibytes(64),
                        MailboxServiceConfig.RETENTION,
                        0,
                        MailboxServiceConfig.SCANNED_MESSAGES,
                        QuotaLimits.NONE,
                        Duration.ofDays(1),
                        false),
                store,
                Optional.empty(),
                new SearchServiceClient(Nodes.one(toSearch)),
                IdentitySources.NONE,
                NodeEnvironment.of(
                        Peers.NONE,
                        Clock.systemUTC(),
                        new SecureRandom(),
                        new SimpleMeterRegistry(),
                        TracerProvider.noop().get("test")));
    }
}
