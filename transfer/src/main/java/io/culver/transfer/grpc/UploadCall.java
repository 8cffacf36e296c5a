package io.culver.transfer.grpc;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.client.ServiceCalls;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A call that streams requests to a service, which changes something. So a call that ends without a
 * response fails with {@code OUTCOME_UNKNOWN}. Closing cancels a call that is not finished.
 */
final class UploadCall<Q, R> implements AutoCloseable {
    private final BlockingClientCall<Q, R> call;

    private interface Wait<T> {
        @Nullable T run() throws StatusException, InterruptedException, TimeoutException;
    }

    UploadCall(BlockingClientCall<Q, R> call) {
        this.call = call;
    }

    /** Writes the next request. Waits while the service is busy with earlier ones. */
    void write(Q request) {
        if (!await(() -> call.write(request))) {
            var _ = await(call::read); // the service has refused, and this throws the reason
        }
    }

    /** Waits for the next response, but at most this long. */
    R read(Duration silence) {
        return await(() -> call.read(silence.toSeconds(), TimeUnit.SECONDS));
    }

    /** Ends the requests, and waits for the last response. */
    R finish() {
        return finishBy(call::read);
    }

    /** The same, but waits at most this long. */
    R finish(Duration silence) {
        return finishBy(() -> read(silence));
    }

    private R finishBy(Wait<R> reading) {
        call.halfClose();
        R response = await(reading);
        try {
            // Until the status is read, the timer of the deadline keeps the call in memory.
            var _ = call.read();
        } catch (StatusException _) {
            // The response has confirmed the change.
        } catch (InterruptedException _) {
            throw ServiceCalls.interrupted(call);
        }
        return response;
    }

    /**
     * @param wait returns null if the call has ended
     */
    private <T> T await(Wait<T> wait) {
        try {
            T result = wait.run();
            if (result == null) {
                throw new MailException(
                        MailError.OUTCOME_UNKNOWN, "the service ended the call without a response");
            }
            return result;
        } catch (StatusException e) {
            throw ServiceCalls.changeFailed(e);
        } catch (InterruptedException _) {
            throw ServiceCalls.interrupted(call);
        } catch (TimeoutException _) {
            throw new MailException(MailError.OUTCOME_UNKNOWN, "the service does not respond");
        }
    }

    @Override
    public void close() {
        call.cancel("the upload has ended", null);
    }
}
