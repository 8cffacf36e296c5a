package io.culver.standalone.administration;

import io.culver.mailbox.grpc.OperationsGrpcService;
import io.culver.mailbox.operation.api.Description;
import io.culver.mailbox.operation.api.Operation;
import io.culver.mailbox.operation.api.OperationType;
import io.culver.mailbox.operation.api.RecordJson;
import io.culver.proto.Responses;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.OperationsGrpc;
import io.culver.proto.mailbox.v1.RunRequest;
import io.culver.proto.mailbox.v1.RunResponse;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Runs operations at the running service. */
public final class OperationsClient {
    private final Channel channel;

    /** Uses the channel of an {@link AdministrationClient}. */
    public OperationsClient(Channel channel) {
        this.channel = channel;
    }

    /** Fails with the status {@code UNIMPLEMENTED} if the service's version cannot do it. */
    public <R extends Record> R run(Operation<R> operation) {
        Description description = OperationType.of(operation).description();
        Duration deadline = description.takesLong() ? ServiceCalls.SILENCE : ServiceCalls.DEADLINE;
        Class<R> result = OperationType.resultOf(operation);
        return ServiceCalls.change(() -> {
            try {
                return RecordJson.readResult(result, call(description.name(), operation, deadline));
            } catch (StatusRuntimeException failure) {
                if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                    throw failure;
                }
                return result.cast(new EarlierCalls(channel, deadline).run(operation));
            }
        });
    }

    /**
     * Runs an operation that reports progress, for as long as it does. Passes on each result that
     * differs from the one before.
     */
    public <R extends Record> void follow(Operation<R> operation, Consumer<R> results) {
        var headers = new Metadata();
        headers.put(OperationsGrpcService.ACTION, operation.audit().action());
        var request =
                RunRequest.newBuilder()
                        .setOperation(OperationType.of(operation).name())
                        .setArguments(RecordJson.write(operation));
        var last = new AtomicReference<>("");
        Responses.takeAll(
                OperationsGrpc.newBlockingV2Stub(channel)
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                        .run(request.build()),
                ServiceCalls.SILENCE,
                response -> {
                    if (!response.getResult().equals(last.getAndSet(response.getResult()))) {
                        results.accept(
                                RecordJson.readResult(
                                        OperationType.resultOf(operation), response.getResult()));
                    }
                });
    }

    private String call(String name, Operation<?> operation, Duration deadline) {
        var headers = new Metadata();
        headers.put(OperationsGrpcService.ACTION, operation.audit().action());
        var request =
                RunRequest.newBuilder()
                        .setOperation(name)
                        .setArguments(RecordJson.write(operation));
        Iterator<RunResponse> responses =
                OperationsGrpc.newBlockingStub(channel)
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                        .withDeadlineAfter(deadline)
                        .run(request.build());
        String result = "";
        while (responses.hasNext()) {
            result = responses.next().getResult();
        }
        return result;
    }
}
