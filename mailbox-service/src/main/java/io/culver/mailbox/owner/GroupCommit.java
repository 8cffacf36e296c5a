package io.culver.mailbox.owner;

import io.culver.mailbox.domain.Outline;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.model.time.Clocks;
import io.culver.proto.log.LogFacts;
import io.culver.runtime.WritePermit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Commits groups of requests, one group at a time. If another node commits first, applies the
 * requests to the new state and retries.
 */
final class GroupCommit {
    private static final Logger log = LoggerFactory.getLogger(GroupCommit.class);

    private final AccountId account;
    private final OwnerEnvironment environment;
    private final Timeline timeline;
    private final Committer committer;
    private final Checkpointer checkpointer;

    GroupCommit(
            AccountId account,
            OwnerEnvironment environment,
            Timeline timeline,
            Committer committer,
            Checkpointer checkpointer) {
        this.account = account;
        this.environment = environment;
        this.timeline = timeline;
        this.committer = committer;
        this.checkpointer = checkpointer;
    }

    /**
     * Answers all requests of the group, except those that it returns because they did not fit into
     * the commit.
     */
    List<PendingRequest> commit(List<PendingRequest> group) {
        nameInLogs(group.getFirst());
        try {
            return decideAndAppend(dropFlood(group));
        } catch (MailException failure) {
            group.forEach(it -> it.fail(failure));
        } catch (RuntimeException bug) {
            log.atError()
                    .addKeyValue("requests", group.stream().map(PendingRequest::facts).toList())
                    .setCause(bug)
                    .log("Commit failed; its requests have an unknown outcome");
            failUnknown(group);
        }
        return List.of();
    }

    /** Log lines of a commit have the facts of its first request, as its trace does. */
    private void nameInLogs(PendingRequest first) {
        first.facts().apply();
        MDC.put(LogFacts.ACCOUNT, account.toString());
    }

    /**
     * Fails the changes of clients while the history is full: room could only be made by forgetting
     * what they have deleted. Mail still arrives, and operators can undo.
     */
    private List<PendingRequest> dropFlood(List<PendingRequest> group) {
        if (!checkpointer.isHistoryFull()) {
            return group;
        }
        List<PendingRequest> allowed = new ArrayList<>();
        for (PendingRequest it : group) {
            if (it.origin() instanceof Origin.Login && !Outline.isOfDelivery(it.request())) {
                it.fail(MailboxLimit.HISTORY.refusal());
            } else {
                allowed.add(it);
            }
        }
        return allowed;
    }

    /**
     * Fails requests that have waited so long that the client may have given up and retried on
     * another node.
     */
    private List<PendingRequest> dropStale(List<PendingRequest> group) {
        Instant oldest =
                Clocks.neverBack(environment.clock()).instant().minus(MailboxLimits.QUEUE_TIME);
        List<PendingRequest> timely = new ArrayList<>();
        for (PendingRequest it : group) {
            if (it.since().isBefore(oldest)) {
                it.fail(MailboxLimit.QUEUE_TIME.refusal());
            } else {
                timely.add(it);
            }
        }
        return timely;
    }

    private List<PendingRequest> decideAndAppend(List<PendingRequest> all) {
        List<PendingRequest> group = all;
        boolean isFresh = false;
        for (int attempt = 0; attempt < MailboxLimits.LOST_RACES; attempt++) {
            group = dropStale(group);
            if (group.isEmpty()) {
                return List.of();
            }
            Optional<OutlinedAccount> outline = outlineFor(group, isFresh);
            LoadedAccount base = outline.isPresent() ? outline.get().base() : whole(isFresh);
            DecidedGroup decided = DecidedGroup.of(account, base, group, environment);
            List<PendingRequest> rest = List.copyOf(group.subList(decided.decided(), group.size()));
            if (decided.changesNothing()) {
                if (isFresh || timeline.head().seq().equals(base.seq())) {
                    decided.answerAll();
                    return rest;
                }
            } else if (environment.gaps().due(base.state()).isPresent()) {
                if (skip()) {
                    isFresh = false;
                    continue;
                }
                environment.pauseBefore(attempt);
            } else if (append(decided, group.subList(0, decided.decided()), outline)) {
                return rest;
            } else {
                environment.metrics().lostRace();
                environment.pauseBefore(attempt);
            }
            isFresh = true;
        }
        group.forEach(it -> it.fail(MailboxLimit.LOST_RACES.refusal()));
        return List.of();
    }

    /** Skips numbers after a gap in the store's heartbeat. Returns false after a lost race. */
    private boolean skip() {
        Optional<SkipInstaller.Marking> marking =
                new SkipInstaller(account, environment, timeline, checkpointer).begin();
        if (marking.isEmpty()) {
            return false;
        }
        List<PendingRequest> mark = List.of(marking.get().request());
        DecidedGroup decided = DecidedGroup.of(account, marking.get().base(), mark, environment);
        if (decided.changesNothing()) {
            throw new MailException(MailError.UNAVAILABLE, "The account cannot skip its numbers");
        }
        return append(decided, mark, Optional.empty()) && !mark.getFirst().hasFailed();
    }

    /** Absent if the whole account is needed: also for a checkpoint, which bounds the log. */
    private Optional<OutlinedAccount> outlineFor(List<PendingRequest> group, boolean isFresh) {
        if (!group.stream()
                .allMatch(it -> Outline.mayDecide(it.attempt(), it.actor(), it.request()))) {
            return Optional.empty();
        }
        return timeline.outline(isFresh)
                .filter(it -> it.decides(group) && !checkpointer.isDue(it.base()));
    }

    private LoadedAccount whole(boolean isFresh) {
        return isFresh ? timeline.catchUp(timeline.head()) : timeline.loaded();
    }

    /** Returns false if another commit was first, and the requests must be decided again. */
    private boolean append(
            DecidedGroup decided,
            List<PendingRequest> requests,
            Optional<OutlinedAccount> outline) {
        Commit plain = decided.commit(new CommitId(environment.newId()));
        Optional<OutlinedAccount> after = outline.map(it -> it.after(decided, plain));
        Commit commit =
                new Commit(
                        plain.id(),
                        plain.entries(),
                        plain.hash(),
                        after.flatMap(it -> it.encode(account)));
        environment.metrics().grouped(commit.entries().size());
        WritePermit permit = PendingRequest.permitOf(requests);
        AppendOutcome outcome =
                environment
                        .metrics()
                        .timeCommit(
                                requests, () -> send(decided, commit, permit, outline.isPresent()));
        return switch (outcome) {
            case AppendOutcome.Appended _ -> {
                after.ifPresentOrElse(
                        it -> timeline.committed(decided, commit, it),
                        () -> timeline.committed(decided, commit));
                decided.answerAll();
                checkpointer.afterCommit();
                yield true;
            }
            case AppendOutcome.Lost _ -> false;
            case AppendOutcome.Unknown _ -> {
                failUnknown(requests);
                yield true;
            }
        };
    }

    private AppendOutcome send(
            DecidedGroup decided, Commit commit, WritePermit permit, boolean isOutline) {
        LoadedAccount base = decided.base();
        LogReceiver.Ended ended = environment.receiver().beforeCommit(account, decided.steps());
        boolean isAppended = false;
        try {
            AppendOutcome outcome = permit.get(() -> committer.append(base.head(), commit));
            isAppended = outcome instanceof AppendOutcome.Appended;
            if (outcome instanceof AppendOutcome.Lost) {
                ended.refused();
            }
            return outcome;
        } catch (MailException failure) {
            if (failure.error() != MailError.OUTCOME_UNKNOWN) {
                ended.refused();
            }
            throw failure;
        } finally {
            ended.accept(
                    new Bookmark(base.state(), base.head().predecessor(account), isOutline),
                    isAppended);
        }
    }

    private static void failUnknown(List<PendingRequest> group) {
        group.forEach(it -> it.fail(MailException.outcomeUnknown()));
    }
}
