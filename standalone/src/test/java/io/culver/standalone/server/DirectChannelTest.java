package io.culver.standalone.server;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.OpId;
import io.culver.proto.client.Backoff;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.FetchResponse;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.mailbox.v1.StoreResponse;
import io.culver.runtime.Waits;
import io.culver.standalone.server.direct.DirectChannel;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A direct call behaves as one through gRPC's transport, on which the same tests run. */
@ParameterizedClass
@ValueSource(booleans = {true, false})
class DirectChannelTest {
    private static final Context.Key<String> OF_CALLER = Context.key("of-caller");

    private final boolean isDirect;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Thread> handled = new CopyOnWriteArrayList<>();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final CompletableFuture<ServerCallStreamObserver<?>> open = new CompletableFuture<>();
    private final AtomicInteger passed = new AtomicInteger();
    private final Server server;
    private final ManagedChannel transport;
    private final AutoCloseable direct;
    private final DirectChannel channel;
    private final MessagesGrpc.MessagesBlockingV2Stub stub;
    private volatile Consumer<StreamObserver<StoreResponse>> store = DirectChannelTest::answer;

    DirectChannelTest(boolean isDirect) {
        this.isDirect = isDirect;
        String name = UUID.randomUUID().toString();
        var services = List.of(new Messages().bindService());
        server = GrpcServers.inProcess(name, services, threads);
        transport = GrpcServers.inProcessChannel(name);
        channel = new DirectChannel(transport);
        direct =
                channel.serve(
                        services,
                        isDirect ? EnumSet.allOf(MethodType.class) : Set.of(),
                        threads,
                        Duration.ZERO);
        stub = MessagesGrpc.newBlockingV2Stub(channel);
    }

    @AfterEach
    void stop() throws Exception {
        direct.close();
        transport.shutdownNow();
        server.shutdownNow().awaitTermination();
        threads.shutdownNow();
    }

    private static void answer(StreamObserver<StoreResponse> response) {
        response.onNext(StoreResponse.getDefaultInstance());
        response.onCompleted();
    }

    private final class Messages extends MessagesGrpc.MessagesImplBase {
        @Override
        public void store(StoreRequest request, StreamObserver<StoreResponse> response) {
            handled.add(Thread.currentThread());
            store.accept(response);
        }

        /** Sends responses without an end, as fast as the caller takes them. */
        @Override
        public void fetch(FetchRequest request, StreamObserver<FetchResponse> responses) {
            var call = (ServerCallStreamObserver<FetchResponse>) responses;
            call.setOnCancelHandler(() -> events.add("cancelled"));
            call.setOnReadyHandler(() -> {
                while (call.isReady()) {
                    call.onNext(FetchResponse.newBuilder().setAt(passed.getAndIncrement()).build());
                }
            });
        }

        @Override
        public StreamObserver<AppendRequest> append(StreamObserver<AppendResponse> response) {
            var call = (ServerCallStreamObserver<AppendResponse>) response;
            call.disableAutoRequest();
            call.request(1);
            handled.add(Thread.currentThread());
            open.complete(call);
            return new StreamObserver<>() {
                @Override
                public void onNext(AppendRequest request) {
                    events.add("piece");
                }

                @Override
                public void onError(Throwable failure) {
                    events.add("cancelled");
                }

                @Override
                public void onCompleted() {
                    events.add("end");
                    call.onNext(AppendResponse.getDefaultInstance());
                    call.onCompleted();
                }
            };
        }
    }

    private <T> T virtual(Callable<T> caller) throws Exception {
        return threads.submit(caller).get();
    }

    @CanIgnoreReturnValue
    private StoreResponse store() throws StatusException {
        return stub.store(StoreRequest.getDefaultInstance());
    }

    private Status failure(Callable<?> caller) {
        return Status.fromThrowable(assertThrows(ExecutionException.class, () -> virtual(caller)));
    }

    @Test
    void onlyVirtualThreadsHandleTheirCalls() throws Exception {
        assertEquals(
                isDirect,
                virtual(() -> {
                    store();
                    return handled.contains(Thread.currentThread());
                }));
        store();
        assertNotEquals(Thread.currentThread(), handled.getLast());
    }

    @Test
    void aSmallDeliveryIsHandledByItsCallerToo() throws Exception {
        var calls =
                new Calls(
                        () -> new OpId(UUID.randomUUID()),
                        new Backoff(Waits::pause, new Random(1), () -> {}));

        assertEquals(
                isDirect,
                virtual(() -> {
                    var _ =
                            calls.appendWhole(
                                    channel, AppendRequest.Start.getDefaultInstance(), List.of());
                    return handled.contains(Thread.currentThread());
                }));
        assertEquals(List.of("piece", "end"), events);
    }

    @Test
    void theHandlerHasTheEarlierDeadlineAndNoValuesOfTheCaller() throws Exception {
        var seen = new CompletableFuture<Context>();
        store =
                response -> {
                    seen.complete(Context.current());
                    answer(response);
                };
        try (var timer = Executors.newSingleThreadScheduledExecutor();
                var outer =
                        Context.ROOT
                                .withValue(OF_CALLER, "secret")
                                .withDeadlineAfter(1, TimeUnit.HOURS, timer)) {
            var _ =
                    virtual(
                            outer.wrap(() ->
                                    stub.withDeadlineAfter(Duration.ofDays(1))
                                            .store(StoreRequest.getDefaultInstance())));
        }
        assertNull(OF_CALLER.get(seen.get()));
        assertTrue(
                Objects.requireNonNull(seen.get().getDeadline()).timeRemaining(TimeUnit.HOURS) < 2);
        eventually(seen.get()::isCancelled);
    }

    @Test
    void aDeadlineCancelsAHandlerThatIsRunning() {
        store = _ -> eventually(Context.current()::isCancelled);
        assertEquals(
                Status.Code.DEADLINE_EXCEEDED,
                failure(() ->
                                stub.withDeadlineAfter(Duration.ofMillis(200))
                                        .store(StoreRequest.getDefaultInstance()))
                        .getCode());
    }

    @Test
    void aCallAfterItsDeadlineDoesNotRun() {
        assertEquals(
                Status.Code.DEADLINE_EXCEEDED,
                failure(() ->
                                stub.withDeadlineAfter(Duration.ofSeconds(-1))
                                        .store(StoreRequest.getDefaultInstance()))
                        .getCode());
        assertEquals(List.of(), handled);
    }

    @Test
    void theCallersContextCancelsTheHandlers() {
        try (var outer = Context.ROOT.withCancellation()) {
            store =
                    _ -> {
                        outer.cancel(null);
                        eventually(Context.current()::isCancelled);
                        events.add("cancelled");
                    };
            assertEquals(Status.Code.CANCELLED, failure(outer.wrap(this::store)).getCode());
        }
        eventually(() -> events.contains("cancelled"));
    }

    @Test
    void failuresArriveWithoutTheirCause() {
        store =
                it ->
                        it.onError(
                                Status.NOT_FOUND
                                        .withDescription("gone")
                                        .withCause(new IOException())
                                        .asException());
        assertEquals(
                Status.NOT_FOUND.withDescription("gone").toString(),
                failure(this::store).toString());
        store =
                _ -> {
                    throw new IllegalStateException("on purpose");
                };
        assertEquals(Status.Code.UNKNOWN, failure(this::store).getCode());
    }

    @Test
    void aDownloadStaysOneResponseAheadOfItsReader() throws Exception {
        var _ =
                virtual(() -> {
                    var call = stub.fetch(FetchRequest.getDefaultInstance());
                    for (int i = 0; i < 5_000; i++) {
                        assertEquals(i, call.read().getAt());
                        assertTrue(passed.get() <= i + 2);
                    }
                    call.cancel("enough", null);
                    return call;
                });
        eventually(() -> events.equals(List.of("cancelled")));
    }

    @Test
    void anUploadWaitsUntilItsHandlerRequestsMore() throws Exception {
        var piece = AppendRequest.getDefaultInstance();
        var call = virtual(stub::append);
        assertTrue(virtual(() -> call.write(piece)));
        assertThrows(TimeoutException.class, () -> call.write(piece, 0, TimeUnit.SECONDS));
        Future<Boolean> second = threads.submit(() -> call.write(piece));
        open.get().request(1);
        assertTrue(second.get());
        call.halfClose();
        assertNotNull(call.read());
        assertEquals(List.of("piece", "piece", "end"), events);
    }

    @Test
    void aStopCancelsCallsThatDoNotEnd() throws Exception {
        var call = virtual(stub::append);
        var _ = open.get();
        direct.close();
        server.shutdownNow();
        assertEquals(Status.Code.UNAVAILABLE, failure(call::read).getCode());
        eventually(() -> events.equals(List.of("cancelled")));
    }

    @Test
    void aStopWaitsForRunningCalls() throws Exception {
        AutoCloseable patient =
                isDirect
                        ? channel.serve(
                                List.of(new Messages().bindService()),
                                EnumSet.allOf(MethodType.class),
                                threads,
                                Duration.ofDays(1))
                        : GrpcServers.closing(server);
        var call = virtual(stub::append);
        var _ = open.get();
        Thread stopping = Thread.ofPlatform().start(() -> assertDoesNotThrow(patient::close));
        eventually(() -> stopping.getState() == Thread.State.TIMED_WAITING);
        call.halfClose();
        assertNotNull(call.read());
        stopping.join();
    }
}
