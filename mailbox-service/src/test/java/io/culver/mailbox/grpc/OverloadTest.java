package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.ErrorInterceptor;
import io.culver.proto.GrpcErrors;
import io.culver.proto.mailbox.v1.DeleteRequest;
import io.culver.proto.mailbox.v1.DeleteResponse;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.server.Unary;
import io.culver.runtime.schedule.Job;
import io.culver.runtime.schedule.Scheduler;
import io.culver.runtime.schedule.Workload;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node whose places stay taken refuses calls before it does anything for them. */
@Timeout(120)
class OverloadTest {
    private static final int SLOTS = Workload.slots(Runtime.getRuntime().availableProcessors());

    private final Workload workload = new Workload(Scheduler.OF_THIS_PROCESS);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore gate = new Semaphore(0);
    private final AtomicInteger deletions = new AtomicInteger();
    private final Server server;
    private final ManagedChannel channel;

    OverloadTest() throws IOException {
        var service =
                new MailboxesGrpc.MailboxesImplBase() {
                    @Override
                    public void delete(DeleteRequest request, StreamObserver<DeleteResponse> out) {
                        deletions.incrementAndGet();
                        Unary.answer(out, DeleteResponse.getDefaultInstance());
                    }
                };
        var errors = new ErrorInterceptor(_ -> {}, _ -> {});
        String name = UUID.randomUUID().toString();
        server =
                InProcessServerBuilder.forName(name)
                        .executor(threads)
                        .addService(
                                ServerInterceptors.intercept(
                                        service, new WorkInterceptor(workload), errors))
                        .build()
                        .start();
        channel = InProcessChannelBuilder.forName(name).build();
    }

    @AfterEach
    void end() {
        gate.release(10 * SLOTS);
        channel.shutdownNow();
        server.shutdownNow();
    }

    private void delete() {
        MailboxesGrpc.newBlockingStub(channel).delete(DeleteRequest.getDefaultInstance());
    }

    private void awaitOverload(boolean isWanted) {
        while (isOverloaded() != isWanted) {
            assertFalse(Thread.interrupted());
            LockSupport.parkNanos(10_000_000);
        }
    }

    private boolean isOverloaded() {
        try {
            workload.requireRoom();
            return false;
        } catch (MailException _) {
            return true;
        }
    }

    @Test
    @Tag("slow")
    void refusesWithATimeToWaitAndServesAgainAfterwards() {
        for (int i = 0; i < SLOTS; i++) {
            var user = Optional.of(new AccountId(UUID.randomUUID()));
            Job job = workload.accept(Job.Kind.COMMAND, user, () -> false);
            threads.execute(() -> job.run(gate::acquireUninterruptibly));
        }
        while (gate.getQueueLength() < SLOTS) {
            assertFalse(Thread.interrupted());
            LockSupport.parkNanos(1_000_000);
        }
        workload.inBackground(threads).execute(() -> {});
        awaitOverload(true);

        var failure = assertThrows(StatusRuntimeException.class, this::delete);

        MailException refusal = GrpcErrors.refusal(failure).orElseThrow();
        assertEquals(MailError.UNAVAILABLE, refusal.error());
        assertEquals(Workload.QUEUE, refusal.retryAfter());
        assertEquals(Status.Code.RESOURCE_EXHAUSTED, failure.getStatus().getCode());
        assertEquals(0, deletions.get());

        gate.release(SLOTS);
        awaitOverload(false);
        delete();
        assertEquals(1, deletions.get());
    }
}
