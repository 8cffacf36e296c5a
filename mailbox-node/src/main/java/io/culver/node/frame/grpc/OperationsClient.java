package io.culver.node.frame.grpc;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.UncheckedIo;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.proto.OctetsCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.DownloadRequest;
import io.culver.proto.mailbox.v1.OperationsGrpc;
import io.culver.proto.mailbox.v1.RunRequest;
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
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs operations at a mailbox node. Methods fail with a {@link MailException}, or with the status
 * {@code UNIMPLEMENTED} if the node's version cannot do it.
 */
public final class OperationsClient {
    /** A login can be delayed for 30 seconds before its password is checked. */
    private static final Duration SILENCE = ServiceCalls.DEADLINE.multipliedBy(2);

    private final Function<String, Channel> nodes;
    private final Metadata headers;

    /** Absent if requests have no time limit. */
    private final Optional<Clock> clock;

    /** Uses a channel that has the operator's token. */
    public OperationsClient(Channel channel) {
        this(_ -> channel, new Metadata(), Optional.empty());
    }

    private OperationsClient(
            Function<String, Channel> nodes, Metadata headers, Optional<Clock> clock) {
        this.nodes = nodes;
        this.headers = headers;
        this.clock = clock;
    }

    /** The same client, whose changes have a {@link TimeLimit}. */
    public OperationsClient withTimeLimit(Clock now) {
        return new OperationsClient(nodes, headers, Optional.of(now));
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
        return new OperationsClient(nodes, headers, Optional.empty());
    }

    /** Returns the last result. Long work is awaited, and ends if this call does. */
    @CanIgnoreReturnValue
    public <R extends Record> R run(Operation<?, R> operation) {
        return RecordJson.readResult(
                OperationType.resultOf(operation),
                open(operation, false).last().orElseThrow().result());
    }

    /** Passes on each result that differs from the one before. */
    public <R extends Record> void follow(Operation<?, R> operation, Consumer<R> results) {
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
    public void stream(Operation<?, ?> operation, Consumer<String> results) {
        open(operation, false).forEach(it -> results.accept(it.result()));
    }

    /** Starts an operation that {@link Operation#isTask}, and returns the task's number. */
    public long start(Operation<?, ?> operation) {
        return open(operation, true).last().orElseThrow().task();
    }

    /**
     * A result as JSON, or the number of a task.
     *
     * @param task 0 with a result
     */
    public record Reply(String result, long task) {}

    /**
     * Sends arguments as a client wrote them. The node checks them, and starts long work as a task.
     */
    public Replies<Reply> open(OperationType type, String arguments) {
        Optional<Operation<?, ?>> operation;
        try {
            operation = Optional.of(RecordJson.readArguments(type, arguments));
        } catch (MailException _) {
            operation = Optional.empty(); // the node refuses it, after the token, and logs that
        }
        return open(type, arguments, operation, true);
    }

    private Replies<Reply> open(Operation<?, ?> operation, boolean asTask) {
        return open(
                OperationType.of(operation),
                RecordJson.write(operation),
                Optional.of(operation),
                asTask);
    }

    /** Calls about a user go to the node that counts their wrong passwords. */
    private Replies<Reply> open(
            OperationType type,
            String arguments,
            Optional<Operation<?, ?>> operation,
            boolean asTask) {
        Description description = type.description();
        boolean isLong =
                description.takesLong() || description.reportsProgress() || description.task();
        var request =
                RunRequest.newBuilder()
                        .setOperation(description.name())
                        .setArguments(arguments)
                        .setAsTask(asTask);
        String key =
                operation.stream()
                        .flatMap(it -> Field.valuesOf(it, "account").stream())
                        .filter(LoginName.class::isInstance)
                        .map(it -> ((LoginName) it).unicode().value())
                        .findFirst()
                        .orElse(String.valueOf(arguments.hashCode()));
        String action =
                operation.map(it -> it.audit().action()).orElse(type.name().replace(' ', '-'));
        Function<OperationsGrpc.OperationsBlockingV2Stub, Replies<Reply>> send =
                stub ->
                        new Replies<>(
                                stub.run(request.build()),
                                isLong ? ServiceCalls.SILENCE : SILENCE,
                                description.reads(),
                                it -> new Reply(it.getResult(), it.getTask()));
        if (clock.isEmpty() || description.reads()) {
            return send.apply(stub(key, action));
        }
        var limited = new LimitedRequest(clock.get(), mayLeaveHangingNode());
        return limited.send(end -> {
            request.setNotAfter(end.toEpochMilli());
            return send.apply(stub(key, action).withInterceptors(limited));
        });
    }

    /** A front end does after three seconds. A command waits for longer than the time limit. */
    private boolean mayLeaveHangingNode() {
        return headers.containsKey(CallHeaders.CLIENT);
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
            return new Replies<>(
                            call, ServiceCalls.UPLOAD, false, it -> new StoredFile(it.getFile()))
                    .last()
                    .orElseThrow();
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

    /** A file whose octets have yet to be read. */
    public record Download(StoredFiles.Entry entry, Replies<Octets> pieces) {
        /** Does not close the stream. */
        public void writeTo(OutputStream out) {
            pieces.forEach(piece -> {
                UncheckedIo.run(() -> out.write(piece.toArray()));
            });
        }
    }

    /** Opens the stored file with this key. */
    public Download download(String key) {
        var call =
                stub(key, "download-file")
                        .download(DownloadRequest.newBuilder().setFile(key).build());
        var head =
                new Replies<>(
                        call,
                        SILENCE,
                        true,
                        it -> new StoredFiles.Entry(it.getName(), it.getSize()));
        return new Download(
                head.next().orElseThrow(),
                new Replies<>(call, SILENCE, true, it -> OctetsCodec.decode(it.getOctets())));
    }

    private OperationsGrpc.OperationsBlockingV2Stub stub(String key, String action) {
        var all = new Metadata();
        all.merge(headers);
        all.put(CallHeaders.ACTION, action);
        all.put(CallHeaders.RESULTS, "3");
        return OperationsGrpc.newBlockingV2Stub(nodes.apply(key))
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(all));
    }
}
