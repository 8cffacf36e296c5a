package io.culver.mailbox.owner;

import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** An account log that returns other entries than were written. */
final class DamagedLog extends ForwardingLog {
    UnaryOperator<List<LogEntry>> entries = UnaryOperator.identity();
    UnaryOperator<Head> head = UnaryOperator.identity();
    Runnable onRefusal = () -> {};
    boolean cannotFreeze;

    DamagedLog(AccountLog log) {
        super(log);
    }

    @Override
    public Optional<Head> head(AccountId account) {
        return super.head(account).map(head);
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        List<LogEntry> all = super.entries(account, ModSeq.ZERO, Integer.MAX_VALUE);
        return entries.apply(all).stream()
                .filter(it -> it.seq().isAfter(since))
                .limit(limit)
                .toList();
    }

    @Override
    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
        try {
            return super.append(account, expected, commit);
        } catch (MailException refusal) {
            onRefusal.run();
            throw refusal;
        }
    }

    @Override
    public void setStatus(AccountId account, Head.Status expected, Head.Status next) {
        if (cannotFreeze && next == Head.Status.FROZEN) {
            throw new MailException(MailError.UNAVAILABLE, "The store does not answer");
        }
        super.setStatus(account, expected, next);
    }
}
