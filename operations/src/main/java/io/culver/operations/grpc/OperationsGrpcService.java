package io.culver.operations.grpc;

import com.google.protobuf.ByteString;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.grpc.Streaming;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.operations.access.Access;
import io.culver.operations.access.Callers;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Caller;
import io.culver.operations.api.Catalog;
import io.culver.operations.api.Operation;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.RecordJson;
import io.culver.operations.api.Services;
import io.culver.operations.api.StoredFile;
import io.culver.operations.api.StoredFiles;
import io.culver.operations.api.TaskStarter;
import io.culver.proto.log.LogText;
import io.culver.proto.mailbox.v1.DownloadRequest;
import io.culver.proto.mailbox.v1.DownloadResponse;
import io.culver.proto.mailbox.v1.OperationsGrpc;
import io.culver.proto.mailbox.v1.RunRequest;
import io.culver.proto.mailbox.v1.RunResponse;
import io.culver.proto.mailbox.v1.UploadRequest;
import io.culver.proto.mailbox.v1.UploadResponse;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The gRPC service {@code culver.mailbox.v1.Operations}. Every operation passes through here. */
public final class OperationsGrpcService extends OperationsGrpc.OperationsImplBase {
    private static final Context.Key<AuditedCall> CALL = Context.key("operation");
    private static final Context.Key<Boolean> IS_EARLIER = Context.key("earlier command line");

    /** Of the name of an unknown operation, in an error. */
    private static final int NAME_LENGTH = 100;

    static final int PIECE_OCTETS = 128 * 1024;

    private final Services services;
    private final Streaming streaming;
    private final Access access;

    private OperationsGrpcService(Services services) {
        this.services = services;
        this.streaming = services.get(Streaming.class);
        this.access = services.get(Access.class);
    }

    /** For callers that know the operator's token. */
    public static ServerServiceDefinition forOperator(
            Services services, AdministrationToken token) {
        return serving(
                services,
                headers -> {
                    if (!token.isIn(headers)) {
                        throw new MailException(
                                MailError.PERMISSION_DENIED, "The administration token is wrong");
                    }
                    return Caller.OPERATOR;
                });
    }

    /** For HTTP front ends. They have no rights but those of their clients' tokens. */
    public static ServerServiceDefinition forFrontEnds(Services services) {
        Callers callers = services.get(Callers.class);
        return serving(
                services,
                headers ->
                        Optional.ofNullable(headers.get(CallHeaders.TOKEN))
                                .map(callers::byToken)
                                .orElse(Caller.NOBODY));
    }

    private static ServerServiceDefinition serving(
            Services services, Function<Metadata, Caller> callers) {
        return ServerInterceptors.intercept(
                new OperationsGrpcService(services),
                new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                        Optional<InetSocketAddress> peer =
                                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
                                                instanceof InetSocketAddress it
                                        ? Optional.of(it)
                                        : Optional.empty();
                        var audited =
                                new AuditedCall(
                                        CallHeaders.announced(headers),
                                        CallHeaders.client(headers).or(() -> peer),
                                        () -> callers.apply(headers));
                        return Contexts.interceptCall(
                                Context.current()
                                        .withValues(
                                                CALL,
                                                audited,
                                                IS_EARLIER,
                                                !headers.containsKey(CallHeaders.RESULTS)),
                                call,
                                headers,
                                next);
                    }
                });
    }

    @Override
    public void run(RunRequest request, StreamObserver<RunResponse> responses) {
        AuditedCall call = CALL.get();
        Services on = services.as(call.step(call::authenticate));
        Optional<OperationType> type = on.get(Catalog.class).named(request.getOperation());
        if (type.isEmpty()) {
            call.end(Status.Code.UNIMPLEMENTED.name());
            String text = "unknown operation: " + LogText.of(request.getOperation(), NAME_LENGTH);
            responses.onError(Status.UNIMPLEMENTED.withDescription(text).asRuntimeException());
            return;
        }
        streaming.answer(
                responses,
                out -> {
                    RunResponse last =
                            call.step(() ->
                                    run(call, request, read(type.get(), request, on), on, out));
                    call.end("");
                    out.accept(last);
                });
    }

    /** A missing token or right is named before a wrong argument. */
    private static Operation<?> read(OperationType type, RunRequest request, Services on) {
        try {
            return RecordJson.readArguments(type, request.getArguments());
        } catch (MailException invalid) {
            Access.requireAnyUse(type.description(), on.caller());
            throw invalid;
        }
    }

    private RunResponse run(
            AuditedCall call,
            RunRequest request,
            Operation<?> operation,
            Services on,
            Consumer<RunResponse> out) {
        call.name(operation.audit());
        access.check(operation, on);
        Access.requireFiles(operation, on);
        if (request.getAsTask() && operation.isTask()) {
            return RunResponse.newBuilder()
                    .setTask(on.get(TaskStarter.class).start(operation, on))
                    .build();
        }
        Consumer<Record> progress = it -> out.accept(progress(call, operation, it, on));
        boolean isEarlier = IS_EARLIER.get() && on.caller().isOperator();
        Record result =
                on.onBehalf(() ->
                        isEarlier
                                ? EarlierResults.run(operation, on, progress)
                                : operation.run(on, progress::accept));
        return response(operation, result, on);
    }

    /** A stream can last for months, so it ends when its token or its right does. */
    private RunResponse progress(
            AuditedCall call, Operation<?> operation, Record result, Services on) {
        access.check(operation, on.as(call.authenticate()));
        return response(operation, result, on);
    }

    private RunResponse response(Operation<?> operation, Record result, Services on) {
        return RunResponse.newBuilder().setResult(access.shown(operation, result, on)).build();
    }

    @Override
    public StreamObserver<UploadRequest> upload(StreamObserver<UploadResponse> response) {
        AuditedCall call = CALL.get();
        call.name(Audit.of("upload-file"));
        Caller caller = call.step(() -> Access.requireFiles(call.authenticate(), true));
        return new ReceivedFile(
                call, name -> services.get(StoredFiles.class).create(caller, name), response);
    }

    @Override
    public void download(DownloadRequest request, StreamObserver<DownloadResponse> responses) {
        AuditedCall call = CALL.get();
        call.name(Audit.of("download-file"));
        Caller caller = call.step(() -> Access.requireFiles(call.authenticate(), false));
        streaming.answer(
                responses, out -> call.end(call.step(() -> send(request.getFile(), caller, out))));
    }

    /** Returns the empty reason of a success. */
    private String send(String key, Caller caller, Consumer<DownloadResponse> out) {
        StoredFiles files = services.get(StoredFiles.class);
        try {
            files.requireAccess(caller, new StoredFile(key));
            StoredFiles.Entry entry = files.describe(new StoredFile(key));
            out.accept(
                    DownloadResponse.newBuilder()
                            .setName(entry.name())
                            .setSize(entry.size())
                            .build());
            InputStream octets = files.open(new StoredFile(key));
            for (byte[] piece = octets.readNBytes(PIECE_OCTETS);
                    piece.length > 0;
                    piece = octets.readNBytes(PIECE_OCTETS)) {
                out.accept(
                        DownloadResponse.newBuilder()
                                .setOctets(ByteString.copyFrom(piece))
                                .build());
            }
            return "";
        } catch (IllegalArgumentException wrong) {
            throw new MailException(MailError.INVALID, "arguments.file: " + wrong.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
