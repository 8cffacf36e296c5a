package io.culver.node.feature.standby.store;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The logs behind a {@link WriteGuard}. Checkpoints and the mark of damage are each site's own. */
record GuardedLog(AccountLog logs, WriteGuard guard, SkippedNumbers numbers) implements AccountLog {
    @Override
    public void create(AccountId account, Head beginning) {
        guard.requireWritable();
        numbers.exempt(account);
        logs.create(account, beginning);
    }

    @Override
    public Optional<Head> head(AccountId account) {
        return logs.head(numbers.used(account));
    }

    @Override
    public Map<AccountId, Head> heads(List<AccountId> accounts) {
        return logs.heads(accounts.stream().map(numbers::used).toList());
    }

    @Override
    public Optional<OutlinedHead> outlinedHead(AccountId account) {
        return logs.outlinedHead(numbers.used(account));
    }

    @Override
    public void putOutline(AccountId account, Head at, Octets outline) {
        logs.putOutline(account, at, outline);
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        return logs.entries(account, since, limit);
    }

    @Override
    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
        return guard.commit(
                account,
                expected.seq(),
                () -> logs.append(numbers.used(account), expected, commit));
    }

    @Override
    public boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        return logs.install(account, previous, next, floor);
    }

    @Override
    public boolean restart(AccountId account, Head expected, Commit commit, Head next) {
        return guard.commit(
                account,
                expected.seq(),
                () -> logs.restart(numbers.used(account), expected, commit, next));
    }

    @Override
    public void setStatus(AccountId account, Head.Status expected, Head.Status next) {
        boolean isAboutDamage =
                EnumSet.of(expected, next).equals(EnumSet.of(Head.Status.OPEN, Head.Status.FROZEN));
        if (isAboutDamage) {
            logs.setStatus(account, expected, next);
        } else {
            guard.change(account, () -> logs.setStatus(numbers.used(account), expected, next));
        }
    }

    @Override
    public void delete(AccountId account) {
        guard.change(account, () -> logs.delete(account));
    }

    @Override
    public Optional<LoadedRows> loadedRows() {
        return logs.loadedRows();
    }
}
