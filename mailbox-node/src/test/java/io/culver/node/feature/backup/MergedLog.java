package io.culver.node.feature.backup;

import io.culver.accounts.store.Deletion;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** What the snapshots of replicas make of a log: each write that one of them has. */
final class MergedLog extends ForwardingLog implements LoadedRows {
    private final NavigableMap<Long, LogEntry> entries = new TreeMap<>();
    private final NavigableMap<Long, Instant> written = new TreeMap<>();
    private Head head = Head.EMPTY;
    private Optional<Head> beforeLife = Optional.empty();

    /** How many more writes of a restore succeed. */
    int writesLeft = Integer.MAX_VALUE;

    MergedLog(AccountLog unused) {
        super(unused);
    }

    /** Takes the writes in their order. */
    void add(RecordedAccount.Timed it) {
        if (it.write() instanceof RecordedAccount.Append(Head before, Commit commit)) {
            long seq = before.seq().value();
            for (Octets entry : commit.entries()) {
                seq++;
                entries.put(seq, new LogEntry(new ModSeq(seq), commit.id(), entry));
                written.put(seq, it.time());
            }
            head = before.after(commit).with(head.checkpoint(), head.floor());
        } else if (it.write()
                instanceof RecordedAccount.Install(Checkpoint checkpoint, ModSeq floor)) {
            head = head.with(Optional.of(checkpoint), floor);
            entries.headMap(floor.value(), true).clear();
        }
    }

    Head head() {
        return head;
    }

    @Override
    public Optional<Head> head(AccountId account) {
        return Optional.of(head);
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        return entries(account, since).stream().limit(limit).toList();
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since) {
        return List.copyOf(entries.tailMap(since.value(), false).values());
    }

    @Override
    public Instant writtenAfter(AccountId account, ModSeq seq) {
        return Objects.requireNonNull(written.higherEntry(seq.value())).getValue();
    }

    private void write() {
        if (writesLeft-- <= 0) {
            throw new MailException(MailError.UNAVAILABLE, "The store does not answer");
        }
    }

    @Override
    public void putEntry(AccountId account, LogEntry entry) {
        write();
        entries.put(entry.seq().value(), entry);
    }

    @Override
    public void putHead(AccountId account, ModSeq found, Head next) {
        write();
        head = next;
    }

    @Override
    public boolean restart(AccountId account, Head expected, Commit commit, Head next) {
        write();
        beforeLife = Optional.of(head);
        entries.clear();
        entries.put(
                next.seq().value(),
                new LogEntry(next.seq(), commit.id(), commit.entries().getFirst()));
        head = next;
        return true;
    }

    /** The head from which a new life has begun, if one has. */
    Head cut() {
        return beforeLife.orElse(head);
    }

    @Override
    public void deleteEntry(AccountId account, ModSeq seq) {
        write();
        entries.remove(seq.value());
    }

    @Override
    public List<EmailId> contents(AccountId account, EmailId first, int count) {
        return List.of();
    }

    @Override
    public boolean fetchLog(AccountId account, String datacenter) {
        return false;
    }

    @Override
    public void claimNames() {}

    @Override
    public void record(Deletion deletion) {
        throw new UnsupportedOperationException("no account is deleted");
    }
}
