package io.culver.mailbox.owner;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.time.Clocks;
import java.time.Instant;
import java.util.List;

/** Appends commits to the log, and finds out the result when the store does not report it. */
final class Committer {
    private final AccountId account;
    private final OwnerEnvironment environment;

    Committer(AccountId account, OwnerEnvironment environment) {
        this.account = account;
        this.environment = environment;
    }

    /**
     * Appends a commit. If the outcome is unknown, sends the same commit again. This either appends
     * it, or shows that the head has moved. Then the entry at the commit's sequence number shows
     * which commit was appended; if it was another one, this commit never will be. Returns {@code
     * Unknown} only when the time is up.
     *
     * @throws MailException if the commit was certainly not appended, such as {@code UNAVAILABLE}
     */
    AppendOutcome append(Head expected, Commit commit) {
        Instant deadline =
                Clocks.neverBack(environment.clock()).instant().plus(MailboxLimits.COMMIT_TIME);
        boolean isDoubtful = false;
        for (int attempt = 0; ; attempt++) {
            AppendOutcome outcome = send(expected, commit, isDoubtful);
            if (!(outcome instanceof AppendOutcome.Unknown)) {
                return outcome;
            }
            isDoubtful = true;
            environment.metrics().unknownOutcome();
            if (Clocks.neverBack(environment.clock()).instant().isAfter(deadline)) {
                return outcome;
            }
            environment.pauseBefore(attempt);
        }
    }

    /**
     * Sends the commit once.
     *
     * @param isDoubtful whether an earlier attempt may have appended it
     */
    private AppendOutcome send(Head expected, Commit commit, boolean isDoubtful) {
        try {
            AppendOutcome outcome = environment.log().append(account, expected, commit);
            return isDoubtful && outcome instanceof AppendOutcome.Lost(var current)
                    ? settle(expected, commit, current)
                    : outcome;
        } catch (MailException failure) {
            if (isDoubtful) {
                return new AppendOutcome.Unknown();
            }
            throw failure;
        }
    }

    private AppendOutcome settle(Head expected, Commit commit, Head current) {
        List<LogEntry> at = environment.log().entries(account, expected.seq(), 1);
        if (at.isEmpty() || !at.getFirst().commit().equals(commit.id())) {
            return new AppendOutcome.Lost(current);
        }
        return new AppendOutcome.Appended(
                expected.after(commit).with(current.checkpoint(), current.floor()));
    }
}
