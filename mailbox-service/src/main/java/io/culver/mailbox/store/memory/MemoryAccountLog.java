package io.culver.mailbox.store.memory;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Account logs in memory. */
public final class MemoryAccountLog implements AccountLog {
    private final Map<AccountId, Log> logs = new ConcurrentHashMap<>();

    @Override
    public void create(AccountId account, Head beginning) {
        WritePermit.use();
        logs.putIfAbsent(account, new Log(beginning));
    }

    @Override
    public Optional<Head> head(AccountId account) {
        return Optional.ofNullable(logs.get(account)).map(Log::head);
    }

    @Override
    public Map<AccountId, Head> heads(List<AccountId> accounts) {
        return AccountLog.headOfEach(this, accounts);
    }

    @Override
    public Optional<OutlinedHead> outlinedHead(AccountId account) {
        return Optional.ofNullable(logs.get(account)).map(Log::outlinedHead);
    }

    @Override
    public void putOutline(AccountId account, Head at, Octets outline) {
        WritePermit.use();
        CallSizes.checkOutline(outline);
        Optional.ofNullable(logs.get(account)).ifPresent(it -> it.putOutline(at, outline));
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        return log(account).entries(since, limit);
    }

    @Override
    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
        WritePermit.use();
        CallSizes.check(commit);
        return log(account).append(expected, commit);
    }

    @Override
    public boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        WritePermit.use();
        return log(account).install(previous, next, floor);
    }

    @Override
    public boolean restart(AccountId account, Head expected, Commit commit, Head next) {
        WritePermit.use();
        return log(account).restart(expected, commit, next);
    }

    @Override
    public void setStatus(AccountId account, Head.Status expected, Head.Status next) {
        WritePermit.use();
        log(account).setStatus(expected, next);
    }

    @Override
    public void delete(AccountId account) {
        WritePermit.use();
        logs.computeIfPresent(account, (_, log) -> log.head().isClosed() ? null : log);
    }

    @Override
    public Optional<LoadedRows> loadedRows() {
        return Optional.empty();
    }

    private Log log(AccountId account) {
        Log log = logs.get(account);
        if (log == null) {
            throw MailException.noSuchAccount();
        }
        return log;
    }

    /** One account's log. */
    private static final class Log {
        private final NavigableMap<ModSeq, LogEntry> entries = new TreeMap<>();
        private Head head;
        private Optional<Octets> outline = Optional.empty();

        Log(Head beginning) {
            head = beginning;
        }

        synchronized Head head() {
            return head;
        }

        synchronized OutlinedHead outlinedHead() {
            return new OutlinedHead(head, outline);
        }

        synchronized void putOutline(Head at, Octets next) {
            if (head.isOpen() && head.endsAtSameEntryAs(at)) {
                outline = Optional.of(next);
            }
        }

        synchronized List<LogEntry> entries(ModSeq since, int limit) {
            if (head.floor().isAfter(since)) {
                throw new MailException(
                        MailError.CORRUPTION, "The requested log entries were trimmed");
            }
            return entries.tailMap(since, false).values().stream().limit(limit).toList();
        }

        synchronized AppendOutcome append(Head expected, Commit commit) {
            if (head.endsAtSameEntryAs(expected)) {
                head.requireOpen();
                ModSeq seq = head.seq();
                for (Octets entry : commit.entries()) {
                    seq = seq.next();
                    entries.put(seq, new LogEntry(seq, commit.id(), entry));
                }
                head = head.after(commit);
                outline = commit.outline().isPresent() ? commit.outline() : outline;
                return new AppendOutcome.Appended(head);
            }
            return head.isAfter(expected, commit)
                    ? new AppendOutcome.Appended(head)
                    : new AppendOutcome.Lost(head);
        }

        synchronized boolean install(Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
            if (head.checkpoint().equals(Optional.of(next))) {
                return true;
            }
            if (!head.accepts(previous, floor)) {
                return false;
            }
            head = head.with(Optional.of(next), floor);
            entries.headMap(floor, true).clear();
            return true;
        }

        synchronized boolean restart(Head expected, Commit commit, Head next) {
            if (expected.isStill(head)) {
                entries.clear();
                entries.put(
                        next.seq(),
                        new LogEntry(next.seq(), commit.id(), commit.entries().getFirst()));
                outline = Optional.empty();
                head = next;
            }
            return next.isReachedBy(head);
        }

        synchronized void setStatus(Head.Status expected, Head.Status next) {
            head = head.status() == expected ? head.with(next) : head;
        }
    }
}
