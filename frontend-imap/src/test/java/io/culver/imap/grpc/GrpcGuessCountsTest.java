package io.culver.imap.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.grpc.AdmissionGrpcService;
import io.culver.model.Secret;
import io.culver.model.admission.Guess;
import io.culver.model.admission.Guess.Outcome;
import io.culver.model.admission.GuessLimits;
import io.culver.model.admission.GuessMemory;
import io.culver.model.admission.Verdict;
import io.culver.proto.routing.Nodes;
import io.culver.testkit.ManualClock;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Wrong passwords are counted for two front ends together, or by each while no node answers. */
class GrpcGuessCountsTest {

    private static final GuessLimits LIMITS = GuessLimits.STANDARD;

    private final ManualClock clock = new ManualClock();
    private final String name = UUID.randomUUID().toString();
    private final ManagedChannel channel =
            InProcessChannelBuilder.forName(name).directExecutor().build();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final GrpcGuessCounts first =
            new GrpcGuessCounts(Nodes.one(channel), clock, new SecureRandom(), meters);
    private final GrpcGuessCounts second =
            new GrpcGuessCounts(Nodes.one(channel), clock, new SecureRandom(), meters);
    private Server node;

    @BeforeEach
    void start() throws IOException {
        node = serve(InProcessServerBuilder.forName(name));
    }

    /** Starts a node without the service, as earlier versions are. */
    private void startEarlierVersion() throws IOException {
        node.shutdownNow();
        node = InProcessServerBuilder.forName(name).directExecutor().build().start();
    }

    private Server serve(InProcessServerBuilder builder) throws IOException {
        return builder.directExecutor()
                .addService(new AdmissionGrpcService(new GuessMemory(clock, new SecureRandom())))
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        node.shutdownNow();
    }

    private static Guess guess(String user, String password) {
        return Guess.of(user, InetAddress.ofLiteral("192.0.2.1"), Secret.of(password));
    }

    private static Duration fail(GrpcGuessCounts frontEnd, String user, String password) {
        Guess guess = guess(user, password);
        Verdict verdict = frontEnd.begin(guess, LIMITS);
        if (frontEnd.end(guess, Outcome.WRONG, LIMITS)) {
            frontEnd.addStranger(guess.address(), LIMITS);
        }
        return verdict.delay();
    }

    private double unshared() {
        return meters.counter("imap_unshared_guesses_total").count();
    }

    @Test
    void countsForAllFrontEndsTogether() {
        assertEquals(Duration.ZERO, fail(first, "anna", "1"));
        assertEquals(Duration.ZERO, fail(second, "anna", "2"));
        assertEquals(Duration.ofSeconds(2), fail(first, "anna", "3"));
        assertEquals(Duration.ofSeconds(4), fail(second, "anna", "4"));
        for (int i = 0; i < LIMITS.perAddress(); i++) {
            var _ = fail(first, "user" + i, "123456");
        }
        assertTrue(second.judgeStranger("192.0.2.1", LIMITS).delay().isPositive());
        assertEquals(0, unshared());
    }

    @Test
    void knowsADeviceAtAllFrontEnds() {
        Guess right = guess("anna", "right");
        assertFalse(first.begin(right, LIMITS).isFamiliar());
        assertFalse(first.end(right, Outcome.RIGHT, LIMITS));
        assertTrue(second.begin(right, LIMITS).isFamiliar());
    }

    @Test
    void countsAloneWhileNoNodeCan() throws IOException {
        startEarlierVersion();
        assertEquals(Duration.ZERO, fail(first, "anna", "1"));
        assertEquals(Duration.ZERO, fail(first, "anna", "2"));
        assertEquals(Duration.ofSeconds(2), fail(first, "anna", "3"));
        assertEquals(Duration.ZERO, fail(second, "anna", "4"));
        node.shutdownNow();
        assertEquals(Duration.ofSeconds(4), fail(first, "anna", "5"));
        assertTrue(unshared() > 0);
    }
}
