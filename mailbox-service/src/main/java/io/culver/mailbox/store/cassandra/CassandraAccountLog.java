package io.culver.mailbox.store.cassandra;

import static com.datastax.oss.driver.api.core.ConsistencyLevel.LOCAL_QUORUM;
import static com.datastax.oss.driver.api.core.ConsistencyLevel.LOCAL_SERIAL;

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
import io.culver.storage.cassandra.CqlClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Account logs in Cassandra: a commit is one round of Paxos on the account's partition. */
final class CassandraAccountLog implements AccountLog {
    private final AccountLogTable table;

    private final Supplier<LoadedRows> loaded;

    CassandraAccountLog(AccountLogTable table, Supplier<LoadedRows> loaded) {
        this.table = table;
        this.loaded = loaded;
    }

    @Override
    public Optional<LoadedRows> loadedRows() {
        return Optional.of(loaded.get());
    }

    @Override
    public void create(AccountId account, Head beginning) {
        switch (table.create(account, beginning)) {
            case APPLIED, NOT_APPLIED -> {}
            case NOT_DONE, UNKNOWN -> throw CqlClient.unavailable();
        }
    }

    /**
     * Every acknowledged change is on a quorum, and blocking read repair prevents later reads from
     * returning an older head.
     */
    @Override
    public Optional<Head> head(AccountId account) {
        return table.head(account, LOCAL_QUORUM);
    }

    @Override
    public Map<AccountId, Head> heads(List<AccountId> accounts) {
        return table.heads(accounts, LOCAL_QUORUM);
    }

    @Override
    public Optional<OutlinedHead> outlinedHead(AccountId account) {
        return table.outlinedHead(account, LOCAL_QUORUM);
    }

    @Override
    public void putOutline(AccountId account, Head at, Octets outline) {
        CallSizes.checkOutline(outline);
        var _ = table.putOutline(account, at, outline);
    }

    /**
     * Reads at LOCAL_QUORUM. After a commit that was interrupted, a quorum may have its head but
     * not its entries, as read repair restores only the row that was read. So if there seems to be
     * a gap, it reads again at LOCAL_SERIAL, which makes Paxos complete the commit first.
     */
    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        AccountLogTable.Tail tail = table.tail(account, since, limit, LOCAL_QUORUM);
        if (tail.hasNoLog() || !tail.isWholeAfter(since)) {
            tail = table.tail(account, since, limit, LOCAL_SERIAL);
        }
        if (tail.hasNoLog()) {
            throw MailException.noSuchAccount();
        }
        if (!tail.isWholeAfter(since)) {
            throw new MailException(MailError.CORRUPTION, "The requested log entries were trimmed");
        }
        return tail.entries();
    }

    @Override
    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
        CallSizes.check(commit);
        return switch (table.append(account, expected, commit)) {
            case APPLIED -> new AppendOutcome.Appended(expected.after(commit));
            case NOT_APPLIED -> whyNotApplied(account, expected, commit);
            case NOT_DONE -> throw CqlClient.unavailable();
            case UNKNOWN -> new AppendOutcome.Unknown();
        };
    }

    /**
     * Finds out why the condition failed. The head may have been moved by this very commit, sent
     * before without an answer.
     */
    private AppendOutcome whyNotApplied(AccountId account, Head expected, Commit commit) {
        Optional<Head> found;
        try {
            found = table.head(account, LOCAL_SERIAL);
        } catch (MailException e) {
            return new AppendOutcome.Unknown();
        }
        Head head = found.orElseThrow(MailException::noSuchAccount);
        if (head.endsAtSameEntryAs(expected)) {
            head.requireOpen();
            throw new MailException(
                    MailError.UNAVAILABLE, "The account accepts no changes at the moment");
        }
        return head.isAfter(expected, commit)
                ? new AppendOutcome.Appended(expected.after(commit))
                : new AppendOutcome.Lost(head);
    }

    @Override
    public boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        return switch (table.install(account, previous, next, floor)) {
            case APPLIED -> true;
            case NOT_APPLIED ->
                    table.head(account, LOCAL_SERIAL)
                            .orElseThrow(MailException::noSuchAccount)
                            .checkpoint()
                            .equals(Optional.of(next));
            case NOT_DONE -> throw CqlClient.unavailable();
            case UNKNOWN -> false;
        };
    }

    @Override
    public boolean restart(AccountId account, Head expected, Commit commit, Head next) {
        return switch (table.restart(account, expected, commit, next)) {
            case APPLIED -> true;
            case NOT_APPLIED ->
                    next.isReachedBy(
                            table.head(account, LOCAL_SERIAL)
                                    .orElseThrow(MailException::noSuchAccount));
            case NOT_DONE, UNKNOWN -> throw CqlClient.unavailable();
        };
    }

    @Override
    public void setStatus(AccountId account, Head.Status expected, Head.Status next) {
        switch (table.setStatus(account, expected, next)) {
            case APPLIED -> {}
            case NOT_APPLIED -> {
                if (table.head(account, LOCAL_SERIAL).isEmpty()) {
                    throw MailException.noSuchAccount();
                }
            }
            case NOT_DONE, UNKNOWN -> throw CqlClient.unavailable();
        }
    }

    @Override
    public void delete(AccountId account) {
        switch (table.delete(account)) {
            case APPLIED, NOT_APPLIED -> {}
            case NOT_DONE, UNKNOWN -> throw CqlClient.unavailable();
        }
    }
}
