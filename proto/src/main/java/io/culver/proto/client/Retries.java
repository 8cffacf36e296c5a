package io.culver.proto.client;

import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.GrpcErrors;
import io.grpc.StatusRuntimeException;
import java.time.Duration;

/**
 * Decides whether a failed call is retried. When a node is lost, the retry goes to the node that
 * serves its accounts from then on. A node that refuses a call gets the retry itself: another one
 * would have to load the account.
 */
final class Retries {
    private final Backoff backoff;
    private long since = System.nanoTime();
    private int attempts = 1;
    private boolean mayBeDone;
    private boolean wasSilent;

    /** The retries of one call. */
    Retries(Backoff backoff) {
        this.backoff = backoff;
    }

    /** Resets the retry budget after progress. */
    void reset() {
        attempts = 1;
        since = System.nanoTime();
        wasSilent = false;
    }

    /**
     * After a stream has made no progress: returns once, as a node that hangs is passed over by
     * now. Then throws UNAVAILABLE.
     */
    void afterSilence() {
        if (wasSilent || !backoff.trySpend()) {
            throw new MailException(MailError.UNAVAILABLE, GrpcErrors.NO_ANSWER);
        }
        reset();
        wasSilent = true;
        backoff.countRetry();
    }

    /**
     * After a failed call that changes nothing: returns if the caller should retry, and otherwise
     * throws the failure as {@code GrpcErrors} translates it.
     */
    void afterRead(StatusRuntimeException failure) {
        RuntimeException meaning = GrpcErrors.fromRead(failure);
        if (meaning instanceof MailException refusal && refusal.has(Cause.INDEX_NOT_READY)) {
            throw refusal; // the caller repeats the search once it has released its turn
        }
        boolean isTransient = GrpcErrors.isNodeLost(failure) || isOverload(meaning);
        if (!isTransient || !retry(meaning, GrpcErrors.refusal(failure).isPresent())) {
            throw meaning;
        }
    }

    /** As {@link #afterRead}, for a call that changes something. */
    void afterChange(StatusRuntimeException failure) {
        afterChange(GrpcErrors.fromChange(failure));
    }

    /**
     * As {@link #afterChange(StatusRuntimeException)}, for a failure that has been translated.
     * Throws OUTCOME_UNKNOWN if any of the attempts may have made the change.
     */
    void afterChange(RuntimeException meaning) {
        boolean isUnknown = isUnknown(meaning);
        mayBeDone |= isUnknown;
        boolean isTransient = isUnknown || is(MailError.UNAVAILABLE, meaning);
        if (!isTransient || !retry(meaning, !isUnknown)) {
            throw mayBeDone ? unknown() : meaning;
        }
    }

    static boolean isUnknown(RuntimeException meaning) {
        return is(MailError.OUTCOME_UNKNOWN, meaning);
    }

    static MailException unknown() {
        return new MailException(MailError.OUTCOME_UNKNOWN, "no answer in time");
    }

    /** Whether one of the attempts may have made the change although no response arrived. */
    boolean mayBeDone() {
        return mayBeDone;
    }

    /**
     * Pauses, and returns whether to retry.
     *
     * @param isRefused whether a node has answered, so that a retry adds to its load
     */
    private boolean retry(RuntimeException meaning, boolean isRefused) {
        boolean isLate = System.nanoTime() - since > CallLimits.ATTEMPTS_TIME.toNanos();
        if (isLate || attempts == CallLimits.ATTEMPTS) {
            return false;
        }
        boolean isAllowed =
                (meaning instanceof MailException refusal && refusal.isOverload())
                        ? pauseAfterOverload(refusal.retryAfter())
                        : pauseAfterFailure(isRefused);
        if (isAllowed) {
            attempts++;
            backoff.countRetry();
        }
        return isAllowed;
    }

    /** The first attempt also pauses if it is the last: many clients retry at once after NO. */
    private boolean pauseAfterOverload(Duration wait) {
        if (wait.compareTo(CallLimits.OVERLOAD_PAUSE) > 0) {
            return false;
        }
        boolean isAllowed =
                mayBeDone || (attempts <= CallLimits.OVERLOAD_RETRIES && backoff.trySpend());
        if (isAllowed || attempts == 1) {
            backoff.pauseAbout(wait);
        }
        return isAllowed;
    }

    /** Retries that resolve an unknown outcome, or reach the next node, need no budget. */
    private boolean pauseAfterFailure(boolean isRefused) {
        if (isRefused && !mayBeDone && !backoff.trySpend()) {
            return false;
        }
        if (attempts > 1) {
            backoff.pauseAbout(CallLimits.FIRST_PAUSE.multipliedBy(1L << (attempts - 2)));
        }
        return true;
    }

    private static boolean isOverload(RuntimeException meaning) {
        return meaning instanceof MailException refusal && refusal.isOverload();
    }

    private static boolean is(MailError error, RuntimeException failure) {
        return failure instanceof MailException refusal && refusal.error() == error;
    }
}
