package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.NodeUnavailableException;
import com.datastax.oss.driver.api.core.RequestThrottlingException;
import com.datastax.oss.driver.api.core.servererrors.FunctionFailureException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The outcome of a conditional write. */
public enum CasOutcome {
    /** The condition held, and the change is written. */
    APPLIED,
    /** The condition did not hold. */
    NOT_APPLIED,
    /** The write was not executed and never will be. */
    NOT_DONE,
    /** The write may have been executed, or may be executed later. */
    UNKNOWN;

    /**
     * Whether the change was made. Fails with {@code UNAVAILABLE} or {@code OUTCOME_UNKNOWN} if the
     * store did not report whether the condition held.
     */
    public boolean isApplied() {
        return switch (this) {
            case APPLIED -> true;
            case NOT_APPLIED -> false;
            case NOT_DONE -> throw CqlClient.unavailable();
            case UNKNOWN ->
                    throw new MailException(
                            MailError.OUTCOME_UNKNOWN, "The store did not report the outcome");
        };
    }

    /**
     * The outcome for a failure. Nothing happened if no node was asked, if the coordinator refused
     * the statement, or if it found too few live replicas, which Paxos v2 checks before its first
     * message.
     */
    static CasOutcome of(@Nullable Throwable failure) {
        return switch (failure) {
            case AllNodesFailedException all when isUnsent(all) -> NOT_DONE;
            case FunctionFailureException _ -> NOT_DONE; // after a WriteDeadline
            case QueryValidationException _, RequestThrottlingException _, UnavailableException _ ->
                    NOT_DONE;
            case null, default -> UNKNOWN;
        };
    }

    /** Whether no node had a connection, as when all refuse the login. */
    private static boolean isUnsent(AllNodesFailedException failure) {
        return failure.getAllErrors().values().stream()
                .flatMap(List::stream)
                .allMatch(NodeUnavailableException.class::isInstance);
    }
}
