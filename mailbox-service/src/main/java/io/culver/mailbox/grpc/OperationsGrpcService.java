package io.culver.mailbox.grpc;

import io.culver.mailbox.operation.Operations;
import io.culver.mailbox.operation.api.Operation;
import io.culver.mailbox.operation.api.OperationType;
import io.culver.mailbox.operation.api.RecordJson;
import io.culver.mailbox.operation.api.Services;
import io.culver.proto.log.LogText;
import io.culver.proto.mailbox.v1.OperationsGrpc;
import io.culver.proto.mailbox.v1.RunRequest;
import io.culver.proto.mailbox.v1.RunResponse;
import io.culver.proto.server.Unary;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/** The gRPC service {@code culver.mailbox.v1.Operations}. */
public final class OperationsGrpcService extends OperationsGrpc.OperationsImplBase {
    /** The action for the audit log of a call that is refused before its arguments are known. */
    public static final Metadata.Key<String> ACTION =
            Metadata.Key.of("culver-action", Metadata.ASCII_STRING_MARSHALLER);

    /** Of the name of an unknown operation, in an error. */
    private static final int NAME_LENGTH = 100;

    private final Services services;
    private final Streaming streaming;

    public OperationsGrpcService(Services services, Streaming streaming) {
        this.streaming = streaming;
        this.services = services;
    }

    @Override
    public void run(RunRequest request, StreamObserver<RunResponse> responses) {
        Optional<Operation<?>> operation = decode(request);
        if (operation.isEmpty()) {
            // As for an unknown method, so that later clients try the operation's earlier call.
            String text = "unknown operation: " + LogText.of(request.getOperation(), NAME_LENGTH);
            responses.onError(Status.UNIMPLEMENTED.withDescription(text).asRuntimeException());
            return;
        }
        Operation<?> known = operation.get();
        if (OperationType.of(known).description().reportsProgress()) {
            streaming.answer(
                    responses,
                    out ->
                            out.accept(
                                    response(known.run(services, it -> out.accept(response(it))))));
        } else {
            Unary.answer(responses, response(known.run(services)));
        }
    }

    private static RunResponse response(Object result) {
        return RunResponse.newBuilder().setResult(RecordJson.write(result)).build();
    }

    /** Empty if the operation is unknown. Fails with {@code INVALID}. */
    static Optional<Operation<?>> decode(RunRequest request) {
        return Operations.named(request.getOperation())
                .map(type -> RecordJson.readArguments(type, request.getArguments()));
    }
}
