package io.culver.mailbox.owner;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.EmailId;
import io.culver.model.OpId;
import io.culver.model.time.Clocks;
import io.culver.runtime.WritePermit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Queues the requests of one account for a commit, and waits for their answers. Adds the requests
 * that reserve email ids. {@link AccountOwner} documents what callers may rely on. Thread-safe.
 */
final class AccountRequests {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final DamagedAccounts damaged;
    private final ResidentAccounts residents;
    private final CommitQueue queue;
    private final EmailIds emailIds;

    /** Callers that wait for a commit. */
    private final AtomicInteger executing = new AtomicInteger();

    AccountRequests(
            AccountId account,
            OwnerEnvironment environment,
            DamagedAccounts damaged,
            ResidentAccounts residents,
            GroupCommit groups,
            Supplier<Optional<EmailIds.Spare>> inheritance,
            BooleanSupplier hasNoEmailIds,
            Predicate<EmailId> isAbandoned) {
        this.account = account;
        this.environment = environment;
        this.damaged = damaged;
        this.residents = residents;
        emailIds =
                new EmailIds(
                        it -> execute(Attempt.first(newOp()), new Actor.Owner(), it),
                        inheritance,
                        hasNoEmailIds,
                        isAbandoned,
                        environment.clock());
        queue = new CommitQueue(environment.executor(), this::withEmailIds, groups::commit);
    }

    Answer execute(Attempt attempt, Actor actor, Request request) {
        damaged.requireSound(account);
        PendingRequest pending = pending(attempt, actor, request);
        executing.incrementAndGet();
        try {
            // The commit may have requests of others. Each has its own permit.
            WritePermit.NONE.run(() -> queue.run(pending));
            return damaged.watch(account, pending::await);
        } finally {
            executing.decrementAndGet();
            residents.makeRoom();
        }
    }

    void executeAll(List<Request> requests) {
        damaged.requireSound(account);
        List<PendingRequest> all =
                requests.stream()
                        .map(it -> pending(Attempt.first(newOp()), new Actor.Owner(), it))
                        .toList();
        all.forEach(queue::add);
        all.forEach(PendingRequest::awaitEnd); // none may be committed after a failure is reported

        all.forEach(it -> damaged.watch(account, it::await));
    }

    EmailId newEmailIds(int count) {
        return emailIds.take(count);
    }

    Optional<EmailIds.Spare> releaseEmailIds() {
        return emailIds.release();
    }

    private List<PendingRequest> withEmailIds(List<PendingRequest> group) {
        if (group.size() == MailboxLimits.COMMIT_ENTRIES) {
            return group;
        }
        List<PendingRequest> all = new ArrayList<>(group);
        emailIds.nextReservation(it -> pending(Attempt.first(newOp()), new Actor.Owner(), it))
                .ifPresent(all::add);
        return all;
    }

    private OpId newOp() {
        return new OpId(environment.newId());
    }

    private PendingRequest pending(Attempt attempt, Actor actor, Request request) {
        return new PendingRequest(
                attempt, Clocks.neverBack(environment.clock()).instant(), actor, request);
    }

    /** The number of requests in the queue. */
    int waiting() {
        return queue.size();
    }

    /** Whether a caller of {@link #execute} waits for its answer. */
    boolean isExecuting() {
        return executing.get() > 0;
    }

    /** Refuses new requests, and waits at most {@code patience} for the others. */
    void close(Duration patience) {
        queue.close(patience);
    }
}
