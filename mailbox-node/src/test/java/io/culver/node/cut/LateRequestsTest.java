package io.culver.node.cut;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.account.DisableAccount;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.node.frame.grpc.TimeLimit;
import io.culver.proto.mailbox.v1.OperationsGrpc;
import io.culver.proto.mailbox.v1.RunRequest;
import io.culver.proto.mailbox.v1.RunResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A request that was given up does not run later. */
@Tag("slow")
class LateRequestsTest extends WorldFixture {
    private static final DisableAccount DISABLE = new DisableAccount(World.ADA);

    private boolean isDisabled() {
        return world.accounts().names().entry(World.ADA).isDisabled();
    }

    @Test
    void oneThatArrivesLateIsRefusedUnlessItHasNoLimit() {
        ClientInterceptor slow =
                new ClientInterceptor() {
                    @Override
                    public <Q, R> ClientCall<Q, R> interceptCall(
                            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                        world.clock.advance(TimeLimit.UNTIL_LAST_EFFECT.plusSeconds(1));
                        return next.newCall(method, options);
                    }
                };
        var client = new OperationsClient(ClientInterceptors.intercept(world.first.channel, slow));
        assertEquals(
                MailError.UNAVAILABLE,
                assertThrows(
                                MailException.class,
                                () -> client.withTimeLimit(world.clock).run(DISABLE))
                        .error());
        assertFalse(isDisabled());

        client.run(DISABLE);
        assertTrue(isDisabled());
    }

    @Test
    void aCallerWhoseClockIsBehindIsServed() {
        new OperationsClient(world.first.channel)
                .withTimeLimit(Clock.offset(world.clock, Duration.ofDays(-3)))
                .run(DISABLE);
        assertTrue(isDisabled());
    }

    @Test
    void aWokenNodeStopsBeforeItLearnsThatItsCallerIsGone() {
        FutureTask<String> request =
                IntentScenes.pause(world, "account disable {account:$ada}", "AccountDirectory");
        world.clock.advance(TimeLimit.UNTIL_LAST_EFFECT.plusSeconds(1));
        world.knife.wake();
        assertThrows(ExecutionException.class, request::get);
        assertFalse(isDisabled());
    }

    @Test
    void longWorkContinuesWhileItsCallerWaits() throws Exception {
        FutureTask<String> request =
                IntentScenes.pause(world, "domain add {domain:'b.example'}", "Registry");
        world.clock.advance(Duration.ofMinutes(10));
        world.knife.wake();
        assertTrue(request.get().contains("b.example"));
    }

    @Test
    void aFrontEndReportsALostNodeOnlyAfterTheLimit() throws Exception {
        var received = new CountDownLatch(1);
        var hanging =
                new OperationsGrpc.OperationsImplBase() {
                    @Override
                    public void run(RunRequest request, StreamObserver<RunResponse> responses) {
                        received.countDown();
                    }
                };
        String name = UUID.randomUUID().toString();
        Server server = InProcessServerBuilder.forName(name).addService(hanging).build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        var client =
                OperationsClient.of(
                                _ -> channel,
                                Optional.empty(),
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))
                        .withTimeLimit(world.clock);
        var request =
                new FutureTask<>(
                        () -> assertThrows(MailException.class, () -> client.run(DISABLE)).error());
        Thread thread = Thread.startVirtualThread(request);
        received.await();

        server.shutdownNow();

        eventually(() ->
                request.isDone()
                        || Arrays.toString(thread.getStackTrace())
                                .matches(".*parkNanos.*awaitEnd.*"));
        assertFalse(request.isDone());
        world.clock.advance(TimeLimit.UNTIL_LAST_EFFECT.plusSeconds(1));
        assertEquals(MailError.OUTCOME_UNKNOWN, request.get());
        channel.shutdownNow();
    }
}
