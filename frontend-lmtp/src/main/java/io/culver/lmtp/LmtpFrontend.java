package io.culver.lmtp;

import io.culver.file.FailedWrites;
import io.culver.lmtp.filter.SieveFilter;
import io.culver.lmtp.grpc.GrpcMailStore;
import io.culver.lmtp.netty.LmtpServer;
import io.culver.lmtp.netty.Transport;
import io.culver.lmtp.relay.Outbox;
import io.culver.lmtp.relay.Relay;
import io.culver.lmtp.session.Deliveries;
import io.culver.lmtp.session.SessionContext;
import io.culver.model.OpId;
import io.culver.proto.client.Backoff;
import io.culver.proto.client.Calls;
import io.culver.proto.dialogue.DialogueRules;
import io.culver.proto.dialogue.RuleStreams;
import io.culver.proto.routing.Nodes;
import io.culver.runtime.Waits;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * A running LMTP server. Its constructor builds all objects and starts to listen; {@link #close}
 * stops them.
 */
public final class LmtpFrontend implements AutoCloseable {
    private final Outbox outbox;
    private final SieveFilter filter;
    private final Deliveries deliveries;
    private final RuleStreams ruleStreams;
    private final LmtpServer server;
    private final Optional<InetSocketAddress> address;

    /**
     * Starts a server, or fails with {@link UncheckedIOException} and leaves nothing running.
     *
     * @param transport TLS and the PROXY protocol of this process
     * @param services the nodes of the mailbox service
     * @param relay for mail that Sieve scripts send
     * @param ids supplies unique ids
     */
    public LmtpFrontend(
            LmtpConfig config,
            Transport transport,
            Nodes services,
            Relay relay,
            Supplier<OpId> ids,
            Clock clock,
            MeterRegistry meters) {
        var backoff =
                new Backoff(
                        Waits::pause,
                        new SplittableRandom(clock.millis()),
                        meters.counter("lmtp_call_retries_total")::increment);
        var calls = new Calls(ids, backoff);
        var store = new GrpcMailStore(services, calls, config.names());
        outbox = new Outbox(relay, meters);
        filter = new SieveFilter(config.filters(), store, outbox, clock);
        deliveries = new Deliveries(store, filter, config.rejectsOverQuota(), meters);
        var dialogues = new DialogueRules(clock);
        ruleStreams = RuleStreams.open(services, dialogues);
        var sessions =
                new SessionContext(
                        config.hostName(),
                        config.maxMessage(),
                        config.directory(),
                        spoolFailures(meters),
                        config.proxies(),
                        store,
                        deliveries,
                        dialogues,
                        ids,
                        clock);
        server = new LmtpServer(sessions, transport, config.balancers(), meters);
        try {
            address = config.address().map(server::listen);
            config.socket().ifPresent(server::listen);
        } catch (UncheckedIOException inUse) {
            close();
            throw inUse;
        }
    }

    private static FailedWrites spoolFailures(MeterRegistry meters) {
        var failures = new FailedWrites();
        Gauge.builder(FailedWrites.METRIC, failures::gauge)
                .tag(FailedWrites.PART, "spool")
                .register(meters);
        return failures;
    }

    /** Where the server listens. */
    public InetSocketAddress address() {
        return address.orElseThrow();
    }

    /** The same; absent if it has only a Unix socket. */
    public Optional<InetSocketAddress> port() {
        return address;
    }

    /** Stops the server. Waits a limited time for commands in progress. */
    @Override
    public void close() {
        server.close();
        ruleStreams.close();
        deliveries.close();
        outbox.close();
        filter.close();
    }
}
