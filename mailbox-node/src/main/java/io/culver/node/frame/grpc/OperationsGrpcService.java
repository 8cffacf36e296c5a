package io.culver.node.frame.grpc;

import com.google.protobuf.ByteString;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.grpc.Streaming;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.domain.DomainAudit;
import io.culver.node.admin.listing.AccountIds;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.Callers;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationDispatcher;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.task.TaskTopic;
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
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The gRPC service {@code culver.mailbox.v1.Operations}. Every operation passes through here. */
public final class OperationsGrpcService extends OperationsGrpc.OperationsImplBase {
    private static final Context.Key<AuditedCall> CALL = Context.key("operation");

    /** Of the name of an unknown operation, in an error. */
    private static final int NAME_LENGTH = 100;

    static final int PIECE_OCTETS = 128 * 1024;

    private final OperationDispatcher dispatcher;
    private final Callers tokens;
    private final Access access;
    private final StoredFiles files;
    private final TaskTopic tasks;
    private final Streaming streaming;
    private final AccountIds ids;
    private final DomainAudit audit;
    private final Clock clock;

    public OperationsGrpcService(
            OperationDispatcher dispatcher,
            AccessTopic access,
            StoredFiles files,
            TaskTopic tasks,
            Streaming streaming,
            AccountIds ids,
            DomainAudit audit) {
        this.ids = ids;
        this.audit = audit;
        this.clock = access.clock();
        this.dispatcher = dispatcher;
        this.tokens = access.callers();
        this.access = access.access();
        this.files = files;
        this.tasks = tasks;
        this.streaming = streaming;
    }

    /** For callers that know the operator's token. */
    public ServerServiceDefinition forOperator(AdministrationToken token) {
        return serving(headers -> {
            if (!token.isIn(headers)) {
                throw new MailException(
                        MailError.PERMISSION_DENIED, "The administration token is wrong");
            }
            return Caller.OPERATOR;
        });
    }

    /** For HTTP front ends. They have no rights but those of their clients' tokens. */
    public ServerServiceDefinition forFrontEnds() {

        return serving(headers ->
                Optional.ofNullable(headers.get(CallHeaders.TOKEN))
                        .map(it -> tokens.byToken(it, CallHeaders.client(headers)))
                        .orElse(Caller.NOBODY));
    }

    private ServerServiceDefinition serving(Function<Metadata, Caller> callers) {
        return ServerInterceptors.intercept(
                this,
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
                                Context.current().withValue(CALL, audited), call, headers, next);
                    }
                });
    }

    @Override
    public void run(RunRequest request, StreamObserver<RunResponse> responses) {
        AuditedCall call = CALL.get();
        Caller caller = call.step(call::authenticate);
        Optional<OperationType> type = dispatcher.named(request.getOperation());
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
                                    run(
                                            call,
                                            request,
                                            read(type.get(), request, caller),
                                            caller,
                                            out));
                    call.end("");
                    out.accept(last);
                });
    }

    /** A missing token or right is named before a wrong argument. */
    private Operation<?, ?> read(OperationType type, RunRequest request, Caller caller) {
        Operation<?, ?> operation;
        try {
            operation = RecordJson.readArguments(type, request.getArguments());
        } catch (MailException invalid) {
            Access.requireAnyUse(type.description(), caller);
            throw invalid;
        }
        return ids.resolved(operation, caller);
    }

    private RunResponse run(
            AuditedCall call,
            RunRequest request,
            Operation<?, ?> operation,
            Caller caller,
            Consumer<RunResponse> out) {
        call.name(operation.audit());
        access.check(operation, caller);
        Access.requireFiles(operation, caller, files);
        try {
            Supplier<RunResponse> work = () -> runAllowed(call, request, operation, caller, out);
            RunResponse last =
                    OperationType.of(operation).description().reads()
                            ? work.get()
                            : TimeLimit.of(request, operation, clock).run(work);
            audit.record(operation, caller, Optional.empty());
            return last;
        } catch (MailException refusal) {
            if (refusal.error() != MailError.UNAVAILABLE) {
                audit.record(operation, caller, Optional.of(refusal.error()));
            }
            throw refusal;
        }
    }

    private RunResponse runAllowed(
            AuditedCall call,
            RunRequest request,
            Operation<?, ?> operation,
            Caller caller,
            Consumer<RunResponse> out) {
        if (request.getAsTask() && operation.isTask()) {
            return RunResponse.newBuilder().setTask(tasks.queue(operation, caller)).build();
        }
        Consumer<Record> progress =
                it -> {
                    RunResponse response = progress(call, operation, it, caller);
                    synchronized (out) { // a stream of events reports from many threads
                        out.accept(response);
                    }
                };
        Record result = dispatcher.run(operation, caller, Continuation.NONE, progress::accept);
        // Whom a link or a provider logs in is known only afterwards.
        if (result instanceof LogIn.LoggedIn(var token) && operation.audit().account().isEmpty()) {
            tokens.userOf(token).map(operation.audit()::withAccount).ifPresent(call::name);
        }
        return response(operation, result, caller);
    }

    /** A stream can last for months, so it ends when its token or its right does. */
    private RunResponse progress(
            AuditedCall call, Operation<?, ?> operation, Record result, Caller caller) {
        access.check(operation, call.authenticate());
        return response(operation, result, caller);
    }

    private RunResponse response(Operation<?, ?> operation, Record result, Caller caller) {
        return RunResponse.newBuilder().setResult(access.shown(operation, result, caller)).build();
    }

    @Override
    public StreamObserver<UploadRequest> upload(StreamObserver<UploadResponse> response) {
        AuditedCall call = CALL.get();
        call.name(Audit.of("upload-file"));
        Caller caller = call.step(() -> Access.requireFiles(call.authenticate(), true));
        return new ReceivedFile(call, name -> files.create(caller, name), response);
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

        try {
            files.requireAccess(caller, new StoredFile(key));
            StoredFiles.Entry entry = files.describe(new StoredFile(key));
            Access.requireReadable(caller, new StoredFile(key), files);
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
