package io.culver.mailbox.grpc;

import com.google.protobuf.Message;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.WorkLimits;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.model.Origin;
import io.culver.proto.GrpcErrors;
import io.culver.proto.IdCodec;
import io.culver.proto.client.CallLimits;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import io.culver.runtime.memory.TransferMemory;
import io.culver.runtime.schedule.Workload;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ServerCall;
import io.grpc.StatusRuntimeException;
import java.util.Objects;

/**
 * Leases the memory of an upload as its pieces arrive. The upload is refused if there is no room,
 * or if it loses its lease while the node waits for the next piece. Both happen only before the
 * caller has ended it, so nothing is stored.
 */
final class UploadLeases<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private final TransferClient client;
    private final Lease buffers;
    private final Lease window;
    private long octets;

    /** Whether the call was closed here. Another transfer can do that, on its own thread. */
    private volatile boolean isRefused;

    UploadLeases(ServerCall<Q, ?> call, ServerCall.Listener<Q> handler, TransferMemory memory) {
        super(handler);
        this.call = call;
        client = new TransferClient(memory, call, this::refuse);
        buffers = client.lease();
        window = client.leaseForSpeed();
        client.beginWait();
    }

    @Override
    public void onMessage(Q request) {
        if (!client.endWait()) {
            return;
        }
        Message piece = (Message) request;
        if (octets == 0 && !isDelivery()) {
            RequestAccount.in(piece)
                    .ifPresent(it -> client.chargeTo(IdCodec.accountUse(it).user()));
        }
        octets += piece.getSerializedSize();
        client.count(piece.getSerializedSize());
        long kept = octets <= WorkLimits.SMALL_UPLOAD ? 0 : Math.min(2 * octets, WorkLimits.UPLOAD);
        if (!buffers.hold(kept + neededForWindow())) {
            client.close();
            refuse();
            return;
        }
        try (window) {
            super.onMessage(request);
        } finally {
            buffers.hold(kept);
            client.beginWait();
        }
    }

    /** A delivery is a user of its own: its recipient has not asked for it. */
    private static boolean isDelivery() {
        Origin origin = CallOrigin.current();
        return origin instanceof Origin.Delivery || origin instanceof Origin.Filter;
    }

    /**
     * While a piece waits for a slot or the store, a fast caller fills gRPC's window. The budget
     * for larger buffers pays for that if it can.
     */
    private long neededForWindow() {
        boolean isFilled = octets > WorkLimits.UPLOAD && !client.isSlow();
        return isFilled && !window.hold(CallLimits.STREAM_WINDOW) ? CallLimits.STREAM_WINDOW : 0;
    }

    private void refuse() {
        isRefused = true;
        StatusRuntimeException refusal =
                GrpcErrors.toStatus(MailboxLimit.TRANSFER_MEMORY.refusal(Workload.QUEUE));
        try {
            call.close(refusal.getStatus(), Objects.requireNonNull(refusal.getTrailers()));
        } catch (IllegalStateException _) {
            // The handler has just answered before the end of the upload.
        }
    }

    @Override
    public void onHalfClose() {
        if (client.endWait()) {
            super.onHalfClose();
        }
    }

    @Override
    public void onCancel() {
        client.close();
        super.onCancel();
    }

    /** The handler of a refused upload must delete what it has stored, as after a cancellation. */
    @Override
    public void onComplete() {
        client.close();
        if (isRefused) {
            super.onCancel();
        } else {
            super.onComplete();
        }
    }
}
