package io.culver.proto.client;

import com.google.protobuf.UnsafeByteOperations;
import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.FlagCodec;
import io.culver.proto.GrpcErrors;
import io.culver.proto.InternalDateCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.SettleAppendRequest;
import io.culver.proto.mailbox.v1.SettleAppendResponse;
import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * An upload of messages to the mailbox service. gRPC's flow control blocks the writer while the
 * node cannot keep up. An upload of up to {@link CallLimits#REPEATABLE_UPLOAD} octets is buffered,
 * and repeated if its node is lost, at the account's new node. If the node is lost while it commits
 * a larger upload, the new node is asked for the outcome.
 */
public final class AppendCall implements AutoCloseable {

    private final Channel channel;
    private final Retries retries;
    private final List<AppendRequest> buffered = new ArrayList<>();

    /** Of the messages that were announced. */
    private long octets;

    private BlockingClientCall<AppendRequest, AppendResponse> call;
    private Optional<AppendResponse> early = Optional.empty();
    private final AppendRequest.Start header;
    private AppendRequest.Start start;
    private boolean isCommitted;

    /**
     * Begins an upload.
     *
     * @param start account, operation id and target mailbox
     */
    AppendCall(Channel channel, AppendRequest.Start start, Retries retries) {
        this.channel = channel;
        this.header = start;
        this.start = start;
        this.retries = retries;
        this.call = newCall();
    }

    private BlockingClientCall<AppendRequest, AppendResponse> newCall() {
        return MessagesGrpc.newBlockingV2Stub(channel)
                .withWaitForReady()
                .withDeadlineAfter(CallLimits.STREAM)
                .append();
    }

    /**
     * Begins the next message. Fails with TOO_BIG, LIMIT or OVER_QUOTA.
     *
     * @param date INTERNALDATE; empty for the current time
     */
    public void begin(Flags flags, Optional<InternalDate> date, DataSize size) {
        AppendRequest.Start.Builder message =
                start.toBuilder().setFlags(FlagCodec.encode(flags)).setOctets(size.octets());
        date.ifPresent(it -> message.setInternalDate(InternalDateCodec.encode(it)));
        octets += size.octets();
        send(AppendRequest.newBuilder().setStart(message).build());
        start = AppendRequest.Start.getDefaultInstance(); // only the first message has these fields
    }

    /** Writes the next octets. Blocks while the service cannot keep up. */
    public void write(byte[] octets) {
        // Wrapped without a copy, as the caller does not write to the array again.
        send(AppendRequest.newBuilder().setOctets(UnsafeByteOperations.unsafeWrap(octets)).build());
    }

    private void send(AppendRequest request) {

        if (isRepeatable()) {
            buffered.add(request);
        } else {
            buffered.clear();
        }
        try {
            put(request);
        } catch (StatusException failure) {
            // Nothing is visible before the commit, so the upload can start again.
            afterLoss(GrpcErrors.unchecked(failure));
            sendAgain();
        }
    }

    private boolean isRepeatable() {
        return octets <= CallLimits.REPEATABLE_UPLOAD;
    }

    private void afterLoss(StatusRuntimeException failure) {
        if (!isRepeatable()) {
            throw GrpcErrors.fromRead(failure);
        }
        retries.afterRead(failure);
    }

    private void sendAgain() {
        while (true) {
            call = newCall();
            early = Optional.empty();
            try {
                for (AppendRequest request : buffered) {
                    put(request);
                }
                return;
            } catch (StatusException failure) {
                afterLoss(GrpcErrors.unchecked(failure));
            }
        }
    }

    private void put(AppendRequest request) throws StatusException {
        try {
            if (early.isEmpty()
                    && !call.write(request, CallLimits.CALL.toNanos(), TimeUnit.NANOSECONDS)) {
                // The service has ended the call, with a response or a reason, which this throws.
                early = Optional.of(read());
            }
        } catch (TimeoutException slow) {
            throw unavailable();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw unavailable();
        }
    }

    private AppendResponse read() throws StatusException, TimeoutException, InterruptedException {
        AppendResponse response = call.read(CallLimits.CALL.toNanos(), TimeUnit.NANOSECONDS);
        if (response == null) {
            throw unavailable();
        }
        return response;
    }

    /**
     * Stores the messages, unless the start has {@code runs_filter} and the response a filter. All
     * announced octets must have been written.
     */
    public AppendResponse commitUnlessFiltered() {
        isCommitted = true;
        retries.reset(); // the time that the client took does not count
        while (true) {
            try {
                return result();
            } catch (StatusException failure) {
                RuntimeException meaning = GrpcErrors.fromChange(GrpcErrors.unchecked(failure));
                if (!isRepeatable()) {
                    return settled(meaning);
                }
                retries.afterChange(meaning); // the operation id stays the same
                sendAgainToCommit();
            }
        }
    }

    /** Asks for the outcome of an upload that cannot be repeated. */
    private AppendResponse settled(RuntimeException meaning) {
        if (!Retries.isUnknown(meaning)) {
            throw meaning;
        }
        retries.afterChange(meaning);
        return settle(channel, header, retries)
                .orElseThrow(() ->
                        new MailException(MailError.UNAVAILABLE, "the message was not stored"));
    }

    /** See {@link Calls#settleAppend}. */
    static Optional<AppendResponse> settle(
            Channel channel, AppendRequest.Start header, Retries retries) {
        var request =
                SettleAppendRequest.newBuilder()
                        .setAccountId(header.getAccountId())
                        .setOpId(header.getOpId())
                        .build();
        while (true) {
            try {
                var stub = Calls.within(CallLimits.CALL, MessagesGrpc.newBlockingStub(channel));
                SettleAppendResponse settled = stub.settleAppend(request);
                return settled.hasAppended()
                        ? Optional.of(settled.getAppended())
                        : Optional.empty();
            } catch (StatusRuntimeException failure) {
                retries.afterChange(failure);
            }
        }
    }

    /**
     * Repeats the upload. If an earlier attempt may have succeeded, a refusal now does not mean
     * that the messages were not stored.
     */
    private void sendAgainToCommit() {
        if (retries.mayBeDone()) {
            AppendRequest.Builder begun = buffered.getFirst().toBuilder();
            begun.getStartBuilder().setMayBeDone(true);
            buffered.set(0, begun.build());
        }
        try {
            sendAgain();
        } catch (MailException | StatusRuntimeException failure) {
            throw retries.mayBeDone() ? unknown() : failure;
        }
    }

    private AppendResponse result() throws StatusException {
        if (early.isPresent()) {
            return early.get();
        }
        call.halfClose();
        try {
            AppendResponse response = call.read(CallLimits.CALL.toNanos(), TimeUnit.NANOSECONDS);
            if (response == null) {
                throw unknown();
            }
            return response;
        } catch (TimeoutException slow) {
            throw unknown();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw unknown();
        }
    }

    @Override
    public void close() {
        if (!isCommitted) {
            call.cancel("the client abandoned the message", null);
        }
    }

    private static MailException unavailable() {
        return new MailException(
                MailError.UNAVAILABLE, "the mailbox service does not accept the message");
    }

    private static MailException unknown() {
        return new MailException(MailError.OUTCOME_UNKNOWN, "the mailbox service does not answer");
    }
}
