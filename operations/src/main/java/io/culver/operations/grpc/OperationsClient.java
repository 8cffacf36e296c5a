package io.culver.operations.grpc;

import com.google.protobuf.ByteString;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.operations.api.Description;
import io.culver.operations.api.Field;
import io.culver.operations.api.Operation;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.RecordJson;
import io.culver.operations.api.StoredFile;
import io.culver.operations.api.StoredFiles;
import io.culver.proto.GrpcErrors;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.DownloadRequest;
import io.culver.proto.mailbox.v1.OperationsGrpc;
import io.culver.proto.mailbox.v1.RunRequest;
import io.culver.proto.mailbox.v1.RunResponse;
import io.culver.proto.mailbox.v1.UploadRequest;
import io.culver.proto.mailbox.v1.UploadResponse;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs operations at a mailbox node. Methods fail with a {@link MailException}, or with the status
 * {@code UNIMPLEMENTED} if the node's version cannot do it.
 */
public final class OperationsClient {
    private final Function<String, Channel> nodes;
    private final Metadata headers;

    /** Uses a channel that has the operator's token. */
    public OperationsClient(Channel channel) {
        this(_ -> channel, new Metadata());
    }

    private OperationsClient(Function<String, Channel> nodes, Metadata headers) {
        this.nodes = nodes;
        this.headers = headers;
    }

    /**
     * For a client of HTTP.
     *
     * @param nodes the node for a routing key
     * @param token absent before a login
     */
    public static OperationsClient of(
            Function<String, Channel> nodes, Optional<String> token, InetSocketAddress client) {
        var headers = new Metadata();
        token.ifPresent(it ->
                headers.put(CallHeaders.TOKEN, it.matches("[!-~]{1,4000}") ? it : "malformed"));
        headers.put(CallHeaders.CLIENT, CallHeaders.encode(client));
        return new OperationsClient(nodes, headers);
    }

    /** Returns the last result. Long work is awaited, and ends if this call does. */
    public <R extends Record> R run(Operation<R> operation) {
        var last = new AtomicReference<>("");
        stream(operation, last::set);
        return RecordJson.readResult(OperationType.resultOf(operation), last.get());
    }

    /** Passes on each result that differs from the one before. */
    public <R extends Record> void follow(Operation<R> operation, Consumer<R> results) {
        var last = new AtomicReference<>("");
        stream(
                operation,
                json -> {
                    if (!json.equals(last.getAndSet(json))) {
                        results.accept(
                                RecordJson.readResult(OperationType.resultOf(operation), json));
                    }
                });
    }

    /** Passes on each result as JSON. */
    public void stream(Operation<?> operation, Consumer<String> results) {
        call(operation, false, it -> results.accept(it.getResult()));
    }

    /** Starts an operation that {@link Operation#isTask}, and returns the task's number. */
    public long start(Operation<?> operation) {
        var task = new AtomicLong();
        call(operation, true, it -> task.set(it.getTask()));
        return task.get();
    }

    private void call(Operation<?> operation, boolean asTask, Consumer<RunResponse> responses) {
        Description description = OperationType.of(operation).description();
        boolean isLong =
                description.takesLong() || description.reportsProgress() || description.task();
        var request =
                RunRequest.newBuilder()
                        .setOperation(description.name())
                        .setArguments(RecordJson.write(operation))
                        .setAsTask(asTask);
        String key =
                Field.valuesOf(operation, "account").stream()
                        .filter(LoginName.class::isInstance)
                        .map(it -> ((LoginName) it).unicode().value())
                        .findFirst()
                        .orElse(description.name());
        takeAll(
                stub(key, operation.audit().action()).run(request.build()),
                isLong ? ServiceCalls.SILENCE : ServiceCalls.DEADLINE,
                description.reads(),
                responses);
    }

    /** Stores a file, for an argument. Reads the stream to its end. */
    public StoredFile upload(String name, InputStream octets) throws IOException {
        BlockingClientCall<UploadRequest, UploadResponse> call = stub(name, "upload-file").upload();
        try {
            var request = UploadRequest.newBuilder().setName(name);
            byte[] piece;
            do {
                piece = octets.readNBytes(OperationsGrpcService.PIECE_OCTETS);
                request.setOctets(ByteString.copyFrom(piece));
            } while (call.write(request.build(), ServiceCalls.UPLOAD.toSeconds(), TimeUnit.SECONDS)
                    && piece.length > 0);
            call.halfClose();
            var key = new AtomicReference<>("");
            takeAll(call, ServiceCalls.UPLOAD, false, it -> key.set(it.getFile()));
            return new StoredFile(key.get());
        } catch (StatusException e) {
            throw ServiceCalls.changeFailed(e);
        } catch (InterruptedException _) {
            throw ServiceCalls.interrupted(call);
        } catch (TimeoutException _) {
            throw new MailException(MailError.UNAVAILABLE, "the service stopped responding");
        } finally {
            call.cancel("the upload has ended", null);
        }
    }

    /** Writes a stored file to the stream that {@code target} opens for it. Does not close that. */
    public void download(StoredFile file, Function<StoredFiles.Entry, OutputStream> target) {
        List<OutputStream> opened = new ArrayList<>(1);
        var request = DownloadRequest.newBuilder().setFile(file.value()).build();
        takeAll(
                stub(file.value(), "download-file").download(request),
                ServiceCalls.UPLOAD,
                true,
                piece -> {
                    if (opened.isEmpty()) {
                        opened.add(
                                target.apply(
                                        new StoredFiles.Entry(piece.getName(), piece.getSize())));
                    }
                    try {
                        piece.getOctets().writeTo(opened.getFirst());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    private OperationsGrpc.OperationsBlockingV2Stub stub(String key, String action) {
        var all = new Metadata();
        all.merge(headers);
        all.put(CallHeaders.ACTION, action);
        return OperationsGrpc.newBlockingV2Stub(nodes.apply(key))
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(all));
    }

    /** If a change gets no answer, its outcome is unknown. */
    private static <R> void takeAll(
            BlockingClientCall<?, R> call,
            Duration silence,
            boolean isRead,
            Consumer<R> responses) {
        try {
            for (R next = call.read(silence.toSeconds(), TimeUnit.SECONDS);
                    next != null;
                    next = call.read(silence.toSeconds(), TimeUnit.SECONDS)) {
                responses.accept(next);
            }
        } catch (StatusException e) {
            throw isRead
                    ? GrpcErrors.fromRead(GrpcErrors.unchecked(e))
                    : ServiceCalls.changeFailed(e);
        } catch (InterruptedException _) {
            throw ServiceCalls.interrupted(call);
        } catch (TimeoutException _) {
            throw new MailException(
                    isRead ? MailError.UNAVAILABLE : MailError.OUTCOME_UNKNOWN,
                    "the service stopped responding");
        } finally {
            call.cancel("the receiver has ended", null);
        }
    }
}
