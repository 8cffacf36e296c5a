package io.culver.mailbox.grpc;

import com.google.protobuf.MessageLite;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.WorkLimits;
import io.culver.runtime.Locks;
import io.culver.runtime.Waits;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import io.culver.runtime.memory.TransferMemory;
import io.culver.runtime.schedule.Step;
import io.culver.runtime.schedule.Workload;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Sends the responses of a streaming call from a handler that blocks, no faster than the caller
 * reads them. Must be created before the service's method returns, and be used on another thread
 * than the call's own, which reports readiness and cancellation.
 */
final class PacedObserver<R> {
    private final ServerCallStreamObserver<R> call;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** Whether it needs a lease to wait. Its callers resume a call that has failed. */
    private final boolean isDownload;

    private final TransferClient client =
            new TransferClient(
                    TransferMemory.OF_THIS_PROCESS, Step.user().orElse(this), this::loseLease);
    private final Lease lease = client.lease();
    private volatile boolean hasLostLease;

    PacedObserver(StreamObserver<R> observer) {
        this(observer, false);
    }

    PacedObserver(StreamObserver<R> observer, boolean isDownload) {
        this.isDownload = isDownload;
        call = (ServerCallStreamObserver<R>) observer;
        call.setOnReadyHandler(this::wakeUp);
        call.setOnCancelHandler(this::wakeUp);
    }

    private void wakeUp() {
        Locks.run(lock, changed::signalAll);
    }

    /**
     * Sends a response. Blocks until the caller has read most of the previous ones.
     *
     * @throws StatusRuntimeException {@code CANCELLED} if the caller has cancelled the call or
     *     disconnected
     */
    void send(R response) {
        if (isDownload && !call.isReady()) {
            awaitWithLease();
        } else {
            awaitReady();
        }
        call.onNext(response);
        if (isDownload && response instanceof MessageLite message) {
            client.count(message.getSerializedSize());
        }
    }

    private void awaitWithLease() {
        client.beginWait();
        try {
            if (!lease.hold(WorkLimits.WAITING_DOWNLOAD)) {
                hasLostLease = true;
            }
            awaitReady();
        } finally {
            client.endWait();
        }
    }

    private void loseLease() {
        hasLostLease = true;
        wakeUp();
    }

    private void awaitReady() {
        lock.lock();
        try {
            while (!call.isReady()) {
                if (call.isCancelled()) {
                    throw cancelled();
                }
                if (hasLostLease) {
                    throw MailboxLimit.TRANSFER_MEMORY.refusal(Workload.QUEUE);
                }
                Waits.until(changed::await, PacedObserver::cancelled);
            }
        } finally {
            lock.unlock();
        }
    }

    private static StatusRuntimeException cancelled() {
        return Status.CANCELLED.asRuntimeException();
    }

    void complete() {
        client.close();
        call.onCompleted();
    }

    void fail(RuntimeException failure) {
        client.close();
        call.onError(failure);
    }
}
