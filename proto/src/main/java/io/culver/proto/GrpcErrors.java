package io.culver.proto;

import com.google.protobuf.InvalidProtocolBufferException;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Reason;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Translates refusals to gRPC statuses and back. The status code is approximate, for tools that
 * know only gRPC; trailers have the exact {@link MailError} and the {@link Reason}.
 */
public final class GrpcErrors {
    /** The message of a call that got no answer. */
    public static final String NO_ANSWER = "the service does not answer";

    private static final Metadata.Key<String> ERROR =
            Metadata.Key.of("culver-error", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> REASON =
            Metadata.Key.of("culver-reason", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> RETRY_AFTER =
            Metadata.Key.of("culver-retry-after-seconds", Metadata.ASCII_STRING_MARSHALLER);

    /** Causes of a failure that are examined: their chain may be a circle. */
    private static final int CAUSES = 10;

    private GrpcErrors() {}

    public static StatusRuntimeException toStatus(MailException refusal) {
        return status(refusal).asRuntimeException(trailers(refusal));
    }

    /** Overload is not sent as UNAVAILABLE, which callers take for a lost node. */
    static Status status(MailException refusal) {
        Status.Code code =
                refusal.isOverload() ? Status.Code.RESOURCE_EXHAUSTED : code(refusal.error());
        return code.toStatus().withDescription(refusal.getMessage());
    }

    static Metadata trailers(MailException refusal) {
        Metadata trailers = new Metadata();
        trailers.put(ERROR, refusal.error().name());
        trailers.put(REASON, ReasonCodec.encode(refusal.reason()));
        if (refusal.isOverload()) {
            trailers.put(RETRY_AFTER, Long.toString(refusal.retryAfter().toSeconds()));
        }
        return trailers;
    }

    private static Status.Code code(MailError error) {
        return switch (error) {
            case ALREADY_EXISTS -> Status.Code.ALREADY_EXISTS;
            case AUTHENTICATION_FAILED -> Status.Code.UNAUTHENTICATED;
            case CANNOT, HAS_CHILDREN, USE_REFUSED -> Status.Code.FAILED_PRECONDITION;
            case CORRUPTION -> Status.Code.DATA_LOSS;
            case INVALID -> Status.Code.INVALID_ARGUMENT;
            case LIMIT, OVER_QUOTA, TOO_BIG -> Status.Code.RESOURCE_EXHAUSTED;
            case NO_SUCH_ACCOUNT, NO_SUCH_MAILBOX, NO_SUCH_MESSAGE, NO_SUCH_TARGET ->
                    Status.Code.NOT_FOUND;
            case OUTCOME_UNKNOWN -> Status.Code.UNKNOWN;
            case PERMISSION_DENIED -> Status.Code.PERMISSION_DENIED;
            case UNAVAILABLE -> Status.Code.UNAVAILABLE;
        };
    }

    /**
     * The meaning of a failed call that changes nothing: the refusal that the service sent;
     * UNAVAILABLE if the service did not answer; otherwise the failure itself, which is a bug.
     */
    public static RuntimeException fromRead(StatusRuntimeException failure) {
        Optional<MailException> refusal = refusal(failure);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Status.Code code =
                isNodeLost(failure) ? Status.Code.UNAVAILABLE : failure.getStatus().getCode();
        return switch (code) {
            case ABORTED, CANCELLED, DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED, UNAVAILABLE ->
                    new MailException(MailError.UNAVAILABLE, NO_ANSWER);
            case ALREADY_EXISTS,
                    DATA_LOSS,
                    FAILED_PRECONDITION,
                    INTERNAL,
                    INVALID_ARGUMENT,
                    NOT_FOUND,
                    OK,
                    OUT_OF_RANGE,
                    PERMISSION_DENIED,
                    UNAUTHENTICATED,
                    UNIMPLEMENTED,
                    UNKNOWN ->
                    failure;
        };
    }

    /**
     * The meaning of a failed call that changes something: the refusal that the service sent; the
     * failure itself if the call cannot have reached the service's code; otherwise OUTCOME_UNKNOWN.
     */
    public static RuntimeException fromChange(StatusRuntimeException failure) {
        Optional<MailException> refusal = refusal(failure);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        return switch (failure.getStatus().getCode()) {
            case PERMISSION_DENIED, UNAUTHENTICATED, UNIMPLEMENTED -> failure;
            case ABORTED,
                    ALREADY_EXISTS,
                    CANCELLED,
                    DATA_LOSS,
                    DEADLINE_EXCEEDED,
                    FAILED_PRECONDITION,
                    INTERNAL,
                    INVALID_ARGUMENT,
                    NOT_FOUND,
                    OK,
                    OUT_OF_RANGE,
                    RESOURCE_EXHAUSTED,
                    UNAVAILABLE,
                    UNKNOWN ->
                    new MailException(MailError.OUTCOME_UNKNOWN, NO_ANSWER);
        };
    }

    /**
     * Whether the connection broke or the node is stopping, so that another node may answer.
     *
     * <p>gRPC does not always report that as UNAVAILABLE. A write to a closed connection is
     * UNKNOWN, caused by an IOException. A stream that is reset, or ends within a frame, is
     * INTERNAL with a description; faults of a service have none ({@link ErrorInterceptor}).
     */
    public static boolean isNodeLost(StatusRuntimeException failure) {
        Status status = failure.getStatus();
        Status.Code code = status.getCode();
        if (code == Status.Code.UNAVAILABLE) {
            return true;
        }
        return !isCausedBy(InvalidProtocolBufferException.class, status)
                && ((code == Status.Code.UNKNOWN && isCausedBy(IOException.class, status))
                        || (code == Status.Code.INTERNAL && status.getDescription() != null));
    }

    private static boolean isCausedBy(Class<? extends Exception> kind, Status status) {
        return Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause)
                .limit(CAUSES)
                .anyMatch(kind::isInstance);
    }

    /** The same failure as an unchecked exception. */
    public static StatusRuntimeException unchecked(StatusException failure) {
        return new StatusRuntimeException(failure.getStatus(), failure.getTrailers());
    }

    /** The refusal that a Culver service sent; empty for other failures. */
    public static Optional<MailException> refusal(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        if (trailers == null) {
            return Optional.empty();
        }
        String name = trailers.get(ERROR);
        String text = Objects.requireNonNullElse(failure.getStatus().getDescription(), "refused");
        return Arrays.stream(MailError.values())
                .filter(error -> error.name().equals(name))
                .findFirst()
                .map(error -> refusal(error, text, trailers));
    }

    private static MailException refusal(MailError error, String text, Metadata trailers) {
        String sent = trailers.get(REASON);
        Reason reason = sent == null ? SentencesOf07.reason(error, text) : ReasonCodec.decode(sent);
        return new MailException(error, reason, text, retryAfter(trailers));
    }

    private static Duration retryAfter(Metadata trailers) {
        String seconds = trailers.get(RETRY_AFTER);
        return seconds != null && seconds.matches("[0-9]{1,4}")
                ? Duration.ofSeconds(Long.parseLong(seconds))
                : Duration.ZERO;
    }
}
