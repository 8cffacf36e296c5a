package io.culver.node.admin.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.grpc.AdmissionGrpcService;
import io.culver.accounts.throttle.HeldLogins;
import io.culver.accounts.throttle.Throttle;
import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.mailbox.grpc.PeerNodes;
import io.culver.model.Secret;
import io.culver.model.login.DelayedLogins;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.ThrottleLimits;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Delayed logins are listed and released at all nodes. */
class HeldLoginsTest {
    private final String name = UUID.randomUUID().toString();
    private final Throttle here = node();
    private final Throttle there = node();
    private final ManagedChannel toPeer = InProcessChannelBuilder.forName(name + "-peer").build();
    private Server peer;
    private HeldLogins logins;

    @BeforeEach
    void start() throws IOException {
        peer = serve(name + "-peer", new AdmissionGrpcService(there));
        var peers = new PeerNodes(Nodes.one(toPeer), _ -> false, Runnable::run);
        logins = new HeldLogins(here, peers.throttles());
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
        toPeer.shutdownNow();
        peer.shutdownNow();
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

    private HeldLogins.Combined<List<DelayedLogins>> list() {
        return logins.list(_ -> true);
    }

    @Test
    void listsAndReleasesAtAllNodes() {
        guess(here, "anna", 1);
        guess(there, "bert", 12);
        var all = list();
        assertEquals(
                List.of("bert", "anna"), all.value().stream().map(DelayedLogins::name).toList());
        assertEquals(24, all.value().getFirst().wrongPasswords());
        assertEquals(12, all.value().getFirst().addressCount());
        assertEquals(10, all.value().getFirst().addresses().size());
        assertEquals(0, all.silentNodes());

        assertTrue(logins.release("bert").value());
        assertFalse(logins.release("bert").value());
        assertEquals(1, list().value().size());
    }

    @Test
    void reportsNodesThatDoNotRespond() throws Exception {
        guess(here, "anna", 1);
        peer.shutdownNow().awaitTermination();
        assertEquals(1, list().silentNodes());
        peer = serve(name + "-peer"); // without the service
        assertEquals(1, list().silentNodes());
        assertEquals(1, list().value().size());
        var released = logins.release("anna");
        assertTrue(released.value());
        assertEquals(1, released.silentNodes());
    }
}
