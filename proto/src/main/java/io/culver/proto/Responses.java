package io.culver.proto;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives streamed responses of calls that change nothing. */
public final class Responses {
    private Responses() {}

    /**
     * Passes every response to the consumer. The call is cancelled if the consumer fails. Fails
     * with {@code UNAVAILABLE} if the service stays silent for too long.
     *
     * @param silence the longest wait for the next response or the end
     */
    public static <R> void takeAll(
            BlockingClientCall<?, R> call, Duration silence, Consumer<? super R> consumer) {
        boolean isAtEnd = false;
        try {
            R response = next(call, silence);
            while (response != null) {
                consumer.accept(response);
                response = next(call, silence);
            }
            isAtEnd = true;
        } catch (StatusException e) {
            throw GrpcErrors.fromRead(GrpcErrors.unchecked(e));
        } catch (TimeoutException e) {
            throw new MailException(MailError.UNAVAILABLE, "the service stopped responding");
        } catch (InterruptedException e) {
            throw MailException.interrupted();
        } finally {
            if (!isAtEnd) {
                call.cancel("the receiver failed", null);
            }
        }
    }

    /** Null at the end. */
    private static <R> @Nullable R next(BlockingClientCall<?, R> call, Duration silence)
            throws StatusException, TimeoutException, InterruptedException {
        return call.read(silence.toNanos(), TimeUnit.NANOSECONDS);
    }
}
