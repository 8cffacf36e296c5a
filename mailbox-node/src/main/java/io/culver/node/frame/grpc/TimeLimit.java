package io.culver.node.frame.grpc;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Reason;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.proto.GrpcErrors;
import io.culver.proto.mailbox.v1.RunRequest;
import io.culver.runtime.WritePermit;
import io.culver.storage.cassandra.WriteDeadline;
import io.grpc.Context;
import io.grpc.StatusException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Keeps a request for a change from taking effect after its caller has given up, and makes {@code
 * UNAVAILABLE} mean that nothing was written. For one request. ADR 0099
 */
public final class TimeLimit {
    /** From sending a request to its last write. Clocks may differ by half a minute. */
    public static final Duration OF_CHANGE = Duration.ofSeconds(40);

    /** The last write may need a while to reach the store. */
    public static final Duration UNTIL_LAST_EFFECT = OF_CHANGE.plus(WriteDeadline.WINDOW);

    private final Clock clock;
    private final Instant end;
    private final boolean isLong;
    private final BooleanSupplier isCallerGone;
    private volatile boolean hasWritten;

    /**
     * Creates the limit.
     *
     * @param isLong whether the work only has to begin in time, and continues while its caller
     *     waits
     */
    TimeLimit(Clock clock, Instant end, boolean isLong, BooleanSupplier isCallerGone) {
        this.clock = clock;
        this.end = end;
        this.isLong = isLong;
        this.isCallerGone = isCallerGone;
    }

    /** For the current call. A request may have no limit. */
    static TimeLimit of(RunRequest request, Operation<?, ?> operation, Clock clock) {
        Description description = OperationType.of(operation).description();
        boolean isLong =
                operation.isTask()
                        ? !request.getAsTask()
                        : description.takesLong()
                                || (description.reportsProgress() && !description.task());
        Instant end =
                request.getNotAfter() == 0
                        ? Instant.MAX
                        : Instant.ofEpochMilli(request.getNotAfter());
        return new TimeLimit(clock, end, isLong, Context.current()::isCancelled);
    }

    /**
     * Does the work. A failure after its first write is an {@code OUTCOME_UNKNOWN}, unless it is a
     * refusal.
     */
    <T> T run(Supplier<T> work) {
        if (isOver()) {
            throw new Reason.Late(clock.instant()).refusal();
        }
        try {
            return new WritePermit(this::requireWanted, () -> hasWritten = true).get(work);
        } catch (MailException failure) {
            throw hasWritten ? failure.afterWrite() : failure;
        }
    }

    /** The time of the node, if it has refused a request as late. */
    static Optional<Instant> timeOfRefusal(StatusException failure) {
        return GrpcErrors.refusal(GrpcErrors.unchecked(failure))
                .flatMap(it ->
                        it.reason() instanceof Reason.Late(Instant time)
                                ? Optional.of(time)
                                : Optional.empty());
    }

    private boolean isOver() {
        return clock.instant().isAfter(end);
    }

    /** A change that has begun is completed without its caller, as long as there is time. */
    private void requireWanted() {
        boolean isGivenUp =
                isCallerGone.getAsBoolean() ? isOver() || !hasWritten : isOver() && !isLong;
        if (isGivenUp) {
            throw new MailException(
                    MailError.UNAVAILABLE, "the request took longer than its time limit");
        }
    }
}
