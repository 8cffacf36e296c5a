package io.culver.mailbox.store.memory;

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
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An account log that forwards to another one. Tests of several modules override single calls. */
public abstract class ForwardingLog implements AccountLog {
    private final AccountLog log;

    protected ForwardingLog(AccountLog log) {
        this.log = log;
    }

    @Override
    public void create(AccountId account, Head beginning) {
        log.create(account, beginning);
    }

    @Override
    public Optional<Head> head(AccountId account) {
        return log.head(account);
    }

    /** Calls {@link #head}, so that a test which overrides that sees these reads, too. */
    @Override
    public Map<AccountId, Head> heads(List<AccountId> accounts) {
        return AccountLog.headOfEach(this, accounts);
    }

    @Override
    public Optional<OutlinedHead> outlinedHead(AccountId account) {
        return log.outlinedHead(account);
    }

    @Override
    public void putOutline(AccountId account, Head at, Octets outline) {
        log.putOutline(account, at, outline);
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        return log.entries(account, since, limit);
    }

    @Override
    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
        return log.append(account, expected, commit);
    }

    @Override
    public boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        return log.install(account, previous, next, floor);
    }

    @Override
    public boolean restart(AccountId account, Head expected, Commit commit, Head next) {
        return log.restart(account, expected, commit, next);
    }

    @Override
    public void setStatus(AccountId account, Head.Status expected, Head.Status next) {
        log.setStatus(account, expected, next);
    }

    @Override
    public void delete(AccountId account) {
        log.delete(account);
    }

    @Override
    public Optional<LoadedRows> loadedRows() {
        return log.loadedRows();
    }
}
