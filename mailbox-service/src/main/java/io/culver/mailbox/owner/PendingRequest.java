package io.culver.mailbox.owner;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.Request;
import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.model.UidSet;
import io.culver.proto.log.LogFacts;
import io.culver.runtime.WritePermit;
import io.opentelemetry.context.Context;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** A request and its result, for which the caller waits. */
final class PendingRequest {
    private static final Supplier<Answer> WAITING = PendingRequest::notEnded;

    private final Attempt attempt;
    private final Instant since;
    private final Actor actor;
    private final Request request;
    private final Origin origin;
    private final Optional<CallOrigin.ConsoleUser> consoleUser = CallOrigin.consoleUser();
    private final Optional<LoginName> login = CallOrigin.login();

    private final UidSet downloaded = CallOrigin.downloaded();
    private final WritePermit permit;
    private final Context trace = Context.current();
    private final LogFacts facts = LogFacts.current();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicReference<Supplier<Answer>> outcome = new AtomicReference<>(WAITING);

    /** Whether its last decision was allowed. Only the committing thread uses this. */
    private boolean wasPermitted;

    PendingRequest(Attempt attempt, Instant since, Actor actor, Request request) {
        this.attempt = attempt;
        this.since = since;
        this.actor = actor;
        this.request = request;
        // Reserved ids serve all sessions, and the one that needs them may change nothing.
        origin = request instanceof Request.ReserveEmailIds ? Origin.UNKNOWN : CallOrigin.current();

        permit = request instanceof Request.ReserveEmailIds ? WritePermit.NONE : CallClaim.permit();
    }

    /** See {@link CallClaim} and {@link WritePermit}. */
    void requireClaim() {
        wasPermitted = false;
        permit.require();
        wasPermitted = true;
    }

    /** For a commit. If one of its requests has just been given up, all fail, and are retried. */
    static WritePermit permitOf(List<PendingRequest> requests) {
        for (PendingRequest request : requests) {
            if (!request.permit.equals(WritePermit.NONE)) {
                return new WritePermit(
                        () -> requests.forEach(PendingRequest::requireStillPermitted), () -> {});
            }
        }
        return WritePermit.NONE;
    }

    private void requireStillPermitted() {
        if (wasPermitted) {
            permit.require();
        }
    }

    Attempt attempt() {
        return attempt;
    }

    Instant since() {
        return since;
    }

    Actor actor() {
        return actor;
    }

    Request request() {
        return request;
    }

    Origin origin() {
        return origin;
    }

    UidSet downloaded() {
        return downloaded;
    }

    Optional<LoginName> login() {
        return login;
    }

    Optional<CallOrigin.ConsoleUser> consoleUser() {
        return consoleUser;
    }

    /** The trace of the caller. */
    Context trace() {
        return trace;
    }

    /** The log facts of the caller. */
    LogFacts facts() {
        return facts;
    }

    private static Answer notEnded() {
        throw new IllegalStateException("request has not ended");
    }

    void answer(Answer answer) {
        permit.noteWrite();
        end(() -> answer);
    }

    /** Fails the request. Does nothing if it has ended already. */
    void fail(MailException failure) {
        if (failure.error() == MailError.OUTCOME_UNKNOWN) {
            permit.noteWrite();
        }
        end(() -> {
            throw failure;
        });
    }

    /** Whether it has ended with a failure. */
    boolean hasFailed() {
        try {
            if (hasEnded()) {
                var _ = outcome.get().get();
            }
            return false;
        } catch (MailException _) {
            return true;
        }
    }

    /** Never waits. */
    Optional<Answer> answerIfAny() {
        return hasEnded() && !hasFailed() ? Optional.of(outcome.get().get()) : Optional.empty();
    }

    boolean hasEnded() {
        return ended.getCount() == 0;
    }

    private void end(Supplier<Answer> result) {
        outcome.compareAndSet(WAITING, result);
        ended.countDown();
    }

    /** Waits for the answer, or throws the failure. */
    Answer await() {
        awaitEnd();
        return outcome.get().get();
    }

    void awaitEnd() {
        try {
            ended.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new MailException(MailError.OUTCOME_UNKNOWN, "Interrupted");
        }
    }
}
