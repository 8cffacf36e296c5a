package io.culver.proto.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.GrpcErrors;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.util.function.Supplier;

/** The time limits of the calls that commands make, and the exceptions for their failures. */
public final class ServiceCalls {
    /** The deadline of a call that needs only memory or one commit. */
    public static final Duration DEADLINE = Duration.ofSeconds(30);

    /** The deadline of an upload of a batch, or of one large message, to a busy store. */
    public static final Duration UPLOAD = Duration.ofMinutes(10);

    /**
     * The longest time between two responses: the service may first read the whole log of a large
     * account.
     */
    public static final Duration SILENCE = Duration.ofMinutes(30);

    private ServiceCalls() {}

    /** Makes a call that changes nothing. */
    public static <T> T read(Supplier<T> call) {
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            throw GrpcErrors.fromRead(e);
        }
    }

    /** Makes a call that changes something: if it gets no answer, the outcome is unknown. */
    @CanIgnoreReturnValue
    public static <T> T change(Supplier<T> call) {
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            throw GrpcErrors.fromChange(e);
        }
    }

    /** As {@link #change}, for streams, whose failures are checked exceptions. */
    public static RuntimeException changeFailed(StatusException e) {
        return GrpcErrors.fromChange(GrpcErrors.unchecked(e));
    }

    public static MailException interrupted(BlockingClientCall<?, ?> call) {
        call.cancel("interrupted", Status.CANCELLED.asException());
        Thread.currentThread().interrupt();
        return new MailException(MailError.OUTCOME_UNKNOWN, "interrupted");
    }
}
