package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DataSize;
import io.culver.model.Flags;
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
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Some calls within a process do not switch threads, unless their caller must not block. */
class LocalCallThreadsTest {
    /** The threads that handled the steps of calls. */
    private final List<Thread> handled = Collections.synchronizedList(new ArrayList<>());

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Calls calls =
            new Calls(
                    () -> new OpId(UUID.randomUUID()),
                    new Backoff(Backoff::park, new Random(1), () -> {}));
    private final String name = UUID.randomUUID().toString();
    private final Server server =
            GrpcServers.inProcess(
                    name,
                    List.of(new Messages().bindService()),
                    new LocalCallThreads(
                            Set.of(MethodType.CLIENT_STREAMING, MethodType.SERVER_STREAMING),
                            threads));
    private final ManagedChannel channel = GrpcServers.inProcessChannel(name);

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
        threads.close();
    }

    private final class Messages extends MessagesGrpc.MessagesImplBase {
        @Override
        public StreamObserver<AppendRequest> append(StreamObserver<AppendResponse> response) {
            return new StreamObserver<>() {
                @Override
                public void onNext(AppendRequest request) {
                    handled.add(Thread.currentThread());
                }

                @Override
                public void onError(Throwable failure) {
                    throw new IllegalStateException(failure);
                }

                @Override
                public void onCompleted() {
                    handled.add(Thread.currentThread());
                    response.onNext(AppendResponse.getDefaultInstance());
                    response.onCompleted();
                }
            };
        }

        @Override
        public void fetch(FetchRequest request, StreamObserver<FetchResponse> responses) {
            handled.add(Thread.currentThread());
            responses.onNext(FetchResponse.getDefaultInstance());
            responses.onCompleted();
        }

        @Override
        public void store(StoreRequest request, StreamObserver<StoreResponse> response) {
            handled.add(Thread.currentThread());
            response.onNext(StoreResponse.getDefaultInstance());
            response.onCompleted();
        }
    }

    private Thread fetch() {
        calls.stream(
                () ->
                        MessagesGrpc.newBlockingV2Stub(channel)
                                .fetch(FetchRequest.getDefaultInstance()),
                _ -> handled.add(Thread.currentThread()));
        return Thread.currentThread();
    }

    private Thread upload() {
        try (var call = calls.append(channel, AppendRequest.Start.getDefaultInstance())) {
            call.begin(Flags.NONE, Optional.empty(), new DataSize(1));
            call.write(new byte[] {'x'});
            var _ = call.commitUnlessFiltered();
        }
        return Thread.currentThread();
    }

    @Test
    void virtualThreadsHandleTheirUploads() throws ExecutionException, InterruptedException {
        Thread caller = threads.submit(this::upload).get();
        assertEquals(List.of(caller, caller, caller), handled);
    }

    @Test
    void virtualThreadsHandleTheirReads() throws ExecutionException, InterruptedException {
        Thread caller = threads.submit(this::fetch).get();
        assertEquals(List.of(caller, caller), handled);
    }

    @Test
    void platformThreadsDoNot() {
        Thread caller = upload();
        assertEquals(3, handled.size());
        assertTrue(handled.stream().noneMatch(caller::equals));
    }

    @Test
    void otherCallsHaveThreadsOfTheirOwn() throws ExecutionException, InterruptedException {
        Thread caller =
                threads.submit(
                                () -> {
                                    var _ =
                                            MessagesGrpc.newBlockingStub(channel)
                                                    .store(StoreRequest.getDefaultInstance());
                                    return Thread.currentThread();
                                })
                        .get();
        assertNotEquals(caller, handled.getFirst());
    }
}
