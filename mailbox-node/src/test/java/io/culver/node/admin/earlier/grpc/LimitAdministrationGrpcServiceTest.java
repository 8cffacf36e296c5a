package io.culver.node.admin.earlier.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.grpc.AdmissionGrpcService;
import io.culver.accounts.throttle.Throttle;
import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.mailbox.grpc.PeerNodes;
import io.culver.model.Secret;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.ThrottleLimits;
import io.culver.proto.mailbox.v1.HeldLogins;
import io.culver.proto.mailbox.v1.LimitAdministrationGrpc;
import io.culver.proto.mailbox.v1.ListHeldLoginsRequest;
import io.culver.proto.mailbox.v1.ListHeldLoginsResponse;
import io.culver.proto.mailbox.v1.ReleaseLoginsRequest;
import io.culver.proto.mailbox.v1.ReleaseLoginsResponse;
import io.culver.proto.routing.Nodes;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The operator's commands list and release the delayed logins of all nodes. */
class LimitAdministrationGrpcServiceTest {
    private final String name = UUID.randomUUID().toString();
    private final Throttle here = node();
    private final Throttle there = node();
    private final ManagedChannel toPeer = InProcessChannelBuilder.forName(name + "-peer").build();
    private final ManagedChannel toHere = InProcessChannelBuilder.forName(name).build();
    private Server peer;
    private Server server;

    @BeforeEach
    void start() throws IOException {
        peer = serve(name + "-peer", new AdmissionGrpcService(there));
        var peers = new PeerNodes(Nodes.one(toPeer), _ -> false, Runnable::run);
        server = serve(name, new LimitAdministrationGrpcService(here, peers.throttles()));
    }

    private static Throttle node() {
        return new Throttle(
                ThrottlePeers.NONE,
                Clock.systemUTC(),
                new SecureRandom(),
                new SimpleMeterRegistry());
    }

    private static Server serve(String name, BindableService... services) throws IOException {
        var server = InProcessServerBuilder.forName(name);
        List.of(services).forEach(server::addService);
        return server.build().start();
    }

    @AfterEach
    void stop() {
        List.of(toPeer, toHere).forEach(ManagedChannel::shutdownNow);
        List.of(peer, server).forEach(Server::shutdownNow);
    }

    private static void guess(Throttle node, String user, int addresses) {
        for (int i = 0; i < addresses; i++) {
            InetAddress client = InetAddress.ofLiteral("192.0.2." + i);
            for (String password : List.of("one", "two")) {
                var attempt =
                        LoginAttempt.of(user, client, Secret.of(password), ThrottleLimits.STANDARD);
                node.begin(attempt);
                node.end(attempt, LoginAttempt.Outcome.WRONG);
            }
        }
    }

    private LimitAdministrationGrpc.LimitAdministrationBlockingStub calls() {
        return LimitAdministrationGrpc.newBlockingStub(toHere)
                .withDeadlineAfter(1, TimeUnit.MINUTES);
    }

    private ListHeldLoginsResponse list() {
        return calls().listHeldLogins(ListHeldLoginsRequest.getDefaultInstance());
    }

    private ReleaseLoginsResponse release(String user) {
        return calls().releaseLogins(ReleaseLoginsRequest.newBuilder().setLogin(user).build());
    }

    @Test
    void listsAndReleasesAtAllNodes() {
        guess(here, "anna", 1);
        guess(there, "bert", 12);
        ListHeldLoginsResponse all = list();
        assertEquals(
                List.of("bert", "anna"),
                all.getHeldList().stream().map(HeldLogins::getName).toList());
        assertEquals(24, all.getHeld(0).getWrongPasswords());
        assertEquals(12, all.getHeld(0).getAddressCount());
        assertEquals(10, all.getHeld(0).getAddressesCount());
        assertEquals(0, all.getSilentNodes());

        assertTrue(release("bert").getReleased());
        assertFalse(release("bert").getReleased());
        assertEquals(1, list().getHeldCount());
    }

    @Test
    void reportsNodesThatDoNotRespond() throws Exception {
        guess(here, "anna", 1);
        peer.shutdownNow().awaitTermination();
        assertEquals(1, list().getSilentNodes());
        peer = serve(name + "-peer"); // of an earlier version
        assertEquals(1, list().getSilentNodes());
        assertEquals(1, list().getHeldCount());
        ReleaseLoginsResponse released = release("anna");
        assertTrue(released.getReleased());
        assertEquals(1, released.getSilentNodes());
    }
}
