package io.culver.mailbox.grpc;

import com.google.protobuf.MessageLite;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.WorkLimits;
import io.culver.proto.GrpcErrors;
import io.culver.proto.client.CallLimits;
import io.culver.runtime.memory.TransferMemory;
import io.culver.runtime.schedule.Workload;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ServerCall;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Gives an upload its room in {@link TransferMemory}, and ends it if there is none. That happens
 * only before its last piece, so nothing is stored.
 */
final class UploadLeases<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private final TransferMemory memory;

    /** Another upload can end this one, on its own thread. */
    private final ReentrantLock lock = new ReentrantLock();

    private Optional<TransferMemory.Lease> lease = Optional.empty();
    private long octets;
    private boolean isRefused;
    private boolean isComplete;

    UploadLeases(ServerCall<Q, ?> call, ServerCall.Listener<Q> handler, TransferMemory memory) {
        super(handler);
        this.call = call;
        this.memory = memory;
    }

    @Override
    public void onMessage(Q request) {
        unlessRefused(() -> take(request));
    }

    private void take(Q request) {
        int size = ((MessageLite) request).getSerializedSize();
        octets += size;
        if (octets <= WorkLimits.SMALL_UPLOAD) {
            super.onMessage(request);
            return;
        }
        lease = lease.or(() -> memory.take(WorkLimits.UPLOAD, this::loseLease));
        lease.ifPresentOrElse(it -> takeLarge(request, it, size), this::refuse);
    }

    /** While a piece waits for a slot or the store, a fast caller fills gRPC's window. */
    private void takeLarge(Q request, TransferMemory.Lease own, int size) {
        own.count(size);
        if (octets <= WorkLimits.UPLOAD || own.isSlow()) {
            super.onMessage(request);
            return;
        }
        Optional<TransferMemory.Lease> window =
                memory.forSpeed(CallLimits.STREAM_WINDOW, true)
                        .or(() -> memory.take(CallLimits.STREAM_WINDOW, () -> {}));
        if (window.isEmpty()) {
            refuse();
            return;
        }
        try (var _ = window.get()) {
            super.onMessage(request);
        }
    }

    /** An upload that is at work now is spared. */
    private void loseLease() {
        if (lock.tryLock()) {
            try {
                if (!isComplete && !isRefused) {
                    refuse();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    private void refuse() {
        isRefused = true;
        release();
        super.onCancel(); // the handler deletes what it has stored
        StatusRuntimeException refusal =
                GrpcErrors.toStatus(MailboxLimit.TRANSFER_MEMORY.refusal(Workload.QUEUE));
        call.close(refusal.getStatus(), Objects.requireNonNull(refusal.getTrailers()));
    }

    @Override
    public void onHalfClose() {
        unlessRefused(() -> {
            release();
            super.onHalfClose();
        });
    }

    @Override
    public void onCancel() {
        unlessRefused(() -> {
            release();
            super.onCancel();
        });
    }

    @Override
    public void onComplete() {
        unlessRefused(() -> {
            release();
            super.onComplete();
        });
    }

    private void release() {
        isComplete = true;
        lease.ifPresent(TransferMemory.Lease::close);
    }

    private void unlessRefused(Runnable event) {
        lock.lock();
        try {
            if (!isRefused) {
                event.run();
            }
        } finally {
            lock.unlock();
        }
    }
}
