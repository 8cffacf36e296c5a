package io.culver.mailbox.store.embedded;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.storage.embedded.Batch;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.LockStripes;
import io.culver.storage.embedded.RowKeys;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Account logs in RocksDB. An entry's key is {@code account seq}, its value {@code commit octets}.
 * The row after all entries is the account's head, the one before them its outline.
 */
final class EmbeddedAccountLog implements AccountLog {
    private static final long HEAD = Long.MAX_VALUE;
    private static final long OUTLINE = 0;
    private static final int COMMIT_ID_BYTES = 16;

    private final Database database;
    private final LockStripes locks = new LockStripes();

    EmbeddedAccountLog(Database database) {
        this.database = database;
    }

    @Override
    public void create(AccountId account, Head beginning) {
        locks.locked(
                account,
                () -> {
                    if (head(account).isEmpty()) {
                        database.write(batch -> putHead(batch, account, beginning));
                    }
                    return true;
                });
    }

    @Override
    public Optional<Head> head(AccountId account) {
        return database.get(ColumnFamily.LOG, key(account, HEAD)).map(HeadRow::decode);
    }

    @Override
    public Map<AccountId, Head> heads(List<AccountId> accounts) {
        return AccountLog.headOfEach(this, accounts);
    }

    @Override
    public Optional<OutlinedHead> outlinedHead(AccountId account) {
        return head(account)
                .map(head ->
                        new OutlinedHead(
                                head,
                                database.get(ColumnFamily.LOG, key(account, OUTLINE))
                                        .map(Octets::wrap)));
    }

    @Override
    public void putOutline(AccountId account, Head at, Octets outline) {
        CallSizes.checkOutline(outline);
        locks.locked(
                account,
                () ->
                        head(account)
                                        .filter(it -> it.isOpen() && it.endsAtSameEntryAs(at))
                                        .isPresent()
                                && written(batch -> putOutline(batch, account, outline)));
    }

    private static void putOutline(Batch batch, AccountId account, Octets outline) {
        batch.put(ColumnFamily.LOG, key(account, OUTLINE), outline.toArray());
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        Head head = existing(account);
        List<LogEntry> entries =
                database.scan(
                        ColumnFamily.LOG,
                        key(account, since.value() + 1),
                        key(account, Math.max(since.value(), head.seq().value()) + 1),
                        limit,
                        EmbeddedAccountLog::entry);
        ModSeq seq = since;
        for (LogEntry entry : entries) {
            seq = seq.next();
            if (!entry.seq().equals(seq)) {
                throw gap();
            }
        }
        if (entries.size() < limit && head.seq().isAfter(seq)) {
            throw gap();
        }
        return entries;
    }

    @Override
    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
        CallSizes.check(commit);
        return locks.locked(account, () -> appendLocked(account, expected, commit));
    }

    private AppendOutcome appendLocked(AccountId account, Head expected, Commit commit) {
        Head head = existing(account);
        if (!head.endsAtSameEntryAs(expected)) {
            return head.isAfter(expected, commit)
                    ? new AppendOutcome.Appended(head)
                    : new AppendOutcome.Lost(head);
        }
        head.requireOpen();
        Head next = head.after(commit);
        boolean isKnown =
                written(batch -> {
                    putHead(batch, account, next);
                    commit.outline().ifPresent(it -> putOutline(batch, account, it));
                    long seq = expected.seq().value();
                    for (Octets entry : commit.entries()) {
                        byte[] key = key(account, ++seq);
                        batch.put(ColumnFamily.LOG, key, encode(commit.id(), entry));
                    }
                });
        return isKnown ? new AppendOutcome.Appended(next) : new AppendOutcome.Unknown();
    }

    @Override
    public boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        return locks.locked(account, () -> installLocked(account, previous, next, floor));
    }

    private boolean installLocked(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        Head head = existing(account);
        if (head.checkpoint().equals(Optional.of(next))) {
            return true;
        }
        if (!head.accepts(previous, floor)) {
            return false;
        }
        Head changed = head.with(Optional.of(next), floor);
        return written(batch -> {
            putHead(batch, account, changed);
            batch.deleteRange(
                    ColumnFamily.LOG,
                    key(account, head.floor().value() + 1),
                    key(account, floor.value() + 1));
        });
    }

    @Override
    public boolean restart(AccountId account, Head expected, Commit commit, Head next) {
        return locks.locked(
                account,
                () -> {
                    Head head = existing(account);
                    if (!expected.isStill(head)) {
                        return next.isReachedBy(head);
                    }
                    byte[] key = key(account, next.seq().value());
                    database.write(batch -> {
                        batch.deleteRange(ColumnFamily.LOG, key(account, OUTLINE), key);
                        batch.put(
                                ColumnFamily.LOG,
                                key,
                                encode(commit.id(), commit.entries().getFirst()));
                        putHead(batch, account, next);
                    });
                    return true;
                });
    }

    @Override
    public void setStatus(AccountId account, Head.Status expected, Head.Status next) {
        locks.locked(
                account,
                () -> {
                    Head head = existing(account);
                    if (head.status() == expected) {
                        database.write(batch -> putHead(batch, account, head.with(next)));
                    }
                    return true;
                });
    }

    @Override
    public void delete(AccountId account) {
        locks.locked(
                account,
                () -> {
                    if (head(account).filter(Head::isClosed).isPresent()) {
                        database.write(batch -> {
                            batch.deleteRange(
                                    ColumnFamily.LOG, key(account, OUTLINE), key(account, HEAD));
                            batch.delete(ColumnFamily.LOG, key(account, HEAD));
                        });
                    }
                    return true;
                });
    }

    @Override
    public Optional<LoadedRows> loadedRows() {
        return Optional.empty();
    }

    /** Writes a batch. Returns false if the outcome is unknown. */
    private boolean written(Batch.Content content) {
        try {
            database.write(content);
            return true;
        } catch (MailException e) {
            e.rethrowUnless(MailError.OUTCOME_UNKNOWN);
            return false;
        }
    }

    private Head existing(AccountId account) {
        return head(account).orElseThrow(MailException::noSuchAccount);
    }

    private static void putHead(Batch batch, AccountId account, Head head) {
        batch.put(ColumnFamily.LOG, key(account, HEAD), HeadRow.encode(head));
    }

    private static byte[] key(AccountId account, long seq) {
        return RowKeys.of(account.value(), seq);
    }

    private static byte[] encode(CommitId commit, Octets entry) {
        return RowKeys.put(ByteBuffer.allocate(COMMIT_ID_BYTES + entry.size()), commit.value())
                .put(entry.asReadOnlyBuffer())
                .array();
    }

    private static LogEntry entry(byte[] key, byte[] stored) {
        ByteBuffer value = ByteBuffer.wrap(stored);
        return new LogEntry(
                new ModSeq(RowKeys.number(key)),
                new CommitId(RowKeys.uuid(value)),
                Octets.copyOf(value));
    }

    private static MailException gap() {
        return new MailException(MailError.CORRUPTION, "The requested log entries were trimmed");
    }
}
