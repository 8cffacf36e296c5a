package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.grpc.AdmissionGrpcService;
import io.culver.accounts.grpc.GrpcThrottlePeers;
import io.culver.accounts.throttle.Throttle;
import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.model.Secret;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.ThrottleLimits;
import io.culver.proto.mailbox.v1.AddStrangerRequest;
import io.culver.proto.mailbox.v1.AddStrangerResponse;
import io.culver.proto.mailbox.v1.AdmissionGrpc;
import io.culver.proto.routing.Nodes;
import io.culver.testkit.ManualClock;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The nodes of two users ask a third one, which counts for the address. */
class GrpcThrottlePeersTest {
    /** An address may have one wrong password, and then is rejected. */
    private static final ThrottleLimits LIMITS =
            new ThrottleLimits(Duration.ZERO, Duration.ZERO, 1, 1);

    private static final InetAddress CLIENT = InetAddress.ofLiteral("192.0.2.1");

    private final String name = UUID.randomUUID().toString();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final ManagedChannel channel =
            InProcessChannelBuilder.forName(name).directExecutor().intercept(new Listing()).build();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Throttle first = node(new GrpcThrottlePeers(Nodes.one(channel), _ -> false));
    private final Throttle second = node(new GrpcThrottlePeers(Nodes.one(channel), _ -> false));
    private @Nullable Server third;

    /** Lists the calls, and removes their deadlines, which a slow machine would miss. */
    private final class Listing implements ClientInterceptor {
        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(
                MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            calls.add(String.valueOf(method.getBareMethodName()));
            return next.newCall(method, options.withDeadline(null));
        }
    }

    private Throttle node(ThrottlePeers peers) {
        return new Throttle(peers, new ManualClock(), new SecureRandom(), meters);
    }

    private void serve() throws IOException {
        var service = new AdmissionGrpcService(node(ThrottlePeers.NONE));
        third = InProcessServerBuilder.forName(name).addService(service).build().start();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        if (third != null) {
            third.shutdownNow();
        }
    }

    private static LoginAttempt attempt(String user, String password) {
        return LoginAttempt.of(user, CLIENT, Secret.of(password), LIMITS);
    }

    /** Returns whether the password was checked. */
    private static boolean run(Throttle node, String user, Outcome outcome) {
        LoginAttempt attempt = attempt(user, outcome.name());
        boolean isChecked = !node.begin(attempt).isRejected();
        if (isChecked) {
            node.end(attempt, outcome);
        }
        return isChecked;
    }

    private double unshared() {
        return meters.counter("culver_unshared_guesses_total").count();
    }

    @Test
    void countAnAddressTogetherAndAskOnlyForNewUsers() throws IOException {
        serve();
        assertTrue(run(second, "known", Outcome.RIGHT));
        assertTrue(run(first, "anna", Outcome.WRONG));
        assertFalse(run(second, "bert", Outcome.RIGHT));
        assertTrue(run(second, "known", Outcome.RIGHT));
        assertEquals(
                List.of("JudgeAddress", "JudgeAddress", "AddToAddress", "JudgeAddress"), calls);
        assertEquals(0, unshared());
    }

    private static void failForMany(Throttle... nodes) {
        for (int i = 0; i < 20; i++) {
            nodes[i % nodes.length].end(attempt("user" + i, "leaked"), Outcome.WRONG);
        }
    }

    @Test
    void countTheFailedUsersOfAnAddressTogether() throws IOException {
        serve();
        failForMany(first, second);
        assertEquals(Optional.of(20), first.failedUsers(CLIENT));
        assertEquals(Optional.of(20), second.failedUsers(CLIENT));
        assertEquals(1, meters.counter("culver_alarms_total", "alarm", "many-accounts").count());
    }

    @Test
    void keepTheUsersThatTheyHaveCountedAlone() throws IOException {
        failForMany(first);
        serve();
        assertEquals(Optional.of(20), first.failedUsers(CLIENT));
        assertEquals(Optional.empty(), second.failedUsers(CLIENT));
    }

    @Test
    void countTheUsersThemselvesBesideANodeThatDoesNot() throws IOException {
        var earlier =
                new AdmissionGrpc.AdmissionImplBase() {
                    @Override
                    public void addToAddress(
                            AddStrangerRequest request,
                            StreamObserver<AddStrangerResponse> response) {
                        response.onNext(AddStrangerResponse.getDefaultInstance());
                        response.onCompleted();
                    }
                };
        third = InProcessServerBuilder.forName(name).addService(earlier).build().start();
        failForMany(first);
        assertEquals(Optional.of(20), first.failedUsers(CLIENT));
        assertEquals(0, unshared());
    }

    @Test
    void aNodeDoesNotCallItself() {
        Throttle alone = node(new GrpcThrottlePeers(Nodes.one(channel), _ -> true));
        assertTrue(run(alone, "anna", Outcome.WRONG));
        assertFalse(run(alone, "bert", Outcome.WRONG));
        assertEquals(List.of(), calls);
    }

    @Test
    void countAloneWhileTheNodeDoesNotRespond() {
        assertTrue(run(first, "anna", Outcome.WRONG));
        assertFalse(run(first, "bert", Outcome.WRONG));
        assertTrue(run(second, "carl", Outcome.WRONG));
        assertEquals(5, unshared());
    }
}
