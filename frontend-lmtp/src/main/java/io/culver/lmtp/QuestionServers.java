package io.culver.lmtp;

import io.culver.lmtp.auth.AuthServer;
import io.culver.lmtp.grpc.GrpcOwners;
import io.culver.lmtp.grpc.GrpcSenders;
import io.culver.lmtp.lookup.LookupServer;
import io.culver.lmtp.socket.Listener;
import io.culver.model.OpId;
import io.culver.model.login.Sasl;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.proto.client.Backoff;
import io.culver.proto.client.Calls;
import io.culver.proto.routing.Nodes;
import io.culver.runtime.Waits;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.random.RandomGenerator;

/**
 * Builds the servers that answer an MTA's questions. They do not listen yet; the caller closes
 * them.
 */
public final class QuestionServers {
    private final Nodes services;
    private final Calls calls;
    private final RandomGenerator random;
    private final MeterRegistry meters;

    /**
     * @param services the nodes of the mailbox service
     * @param random must be thread-safe
     */
    public QuestionServers(Nodes services, RandomGenerator random, MeterRegistry meters) {
        this.services = services;
        this.random = random;
        this.meters = meters;
        var backoff =
                new Backoff(
                        Waits::pause, random, meters.counter("lmtp_call_retries_total")::increment);
        calls = new Calls(() -> OpId.random(random), backoff);
    }

    /** The server for logins. */
    public Listener auth(Sasl sasl, PrivateNetworks networks) {
        return listener(
                "auth",
                new AuthServer(sasl, new GrpcSenders(services, calls), networks, random, meters));
    }

    /**
     * The server for lookups of addresses.
     *
     * @param rejectsOverQuota whether mail to a full account bounces; otherwise its sender tries
     *     again
     */
    public Listener lookup(boolean rejectsOverQuota) {
        return listener(
                "lookup",
                new LookupServer(new GrpcOwners(services, calls), rejectsOverQuota, meters));
    }

    private Listener listener(String name, Listener.Protocol protocol) {
        var listener = new Listener(name, protocol);
        Gauge.builder("lmtp_question_connections", listener, Listener::connections)
                .tag("server", name)
                .register(meters);
        return listener;
    }
}
