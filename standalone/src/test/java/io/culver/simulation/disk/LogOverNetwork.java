package io.culver.simulation.disk;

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

/**
 * The account log over an unreliable network. All its responses are allowed by the contract of
 * {@link AccountLog}.
 */
final class LogOverNetwork implements AccountLog {
    private final SharedStore disk;
    private final StoreLink link;

    LogOverNetwork(SharedStore disk, StoreLink link) {
        this.disk = disk;
        this.link = link;
    }

    @Override
    public void create(AccountId account, Head beginning) {
        throw new UnsupportedOperationException("accounts are created beforehand");
    }

    @Override
    public Optional<Head> head(AccountId account) {
        return link.call(() -> {
            Optional<Head> head = disk.log().head(account);
            head.ifPresent(it -> disk.returned(account, it.seq()));
            return head;
        });
    }

    @Override
    public Map<AccountId, Head> heads(List<AccountId> accounts) {
        return AccountLog.headOfEach(this, accounts);
    }

    @Override
    public Optional<OutlinedHead> outlinedHead(AccountId account) {
        return link.call(() -> {
            Optional<OutlinedHead> read = disk.log().outlinedHead(account);
            read.ifPresent(it -> disk.returned(account, it.head().seq()));
            return read;
        });
    }

    @Override
    public void putOutline(AccountId account, Head at, Octets outline) {
        if (link.happens(link.faultRates().appendLate())) {
            link.later(() -> disk.log().putOutline(account, at, outline));
        } else {
            link.run(() -> disk.log().putOutline(account, at, outline));
        }
    }

    /**
     * Stale replicas may lack the latest entries, but never those up to a head that was returned
     * before.
     */
    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        return link.call(() -> {
            List<LogEntry> all = disk.log().entries(account, since, limit);
            if (!link.happens(link.faultRates().readStale())) {
                return all;
            }
            long latest = disk.returnedHead(account) + link.randomBelow(3);
            List<LogEntry> some = all.stream().takeWhile(it -> it.seq().value() <= latest).toList();
            if (!some.isEmpty()) {
                disk.returned(account, some.getLast().seq()); // reads at a quorum are monotonic
            }
            return some;
        });
    }

    @Override
    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
        link.sendRequest();
        if (link.happens(link.faultRates().appendLost())) {
            return link.unknown();
        }
        if (link.happens(link.faultRates().appendApplied())) {
            disk.append(account, expected, commit);
            return link.unknown();
        }
        if (link.happens(link.faultRates().appendLate())) {
            link.later(() -> disk.append(account, expected, commit));
            return link.unknown();
        }
        AppendOutcome outcome = disk.append(account, expected, commit);
        if (!link.isOpen()) {
            return link.unknown();
        }
        switch (outcome) {
            case AppendOutcome.Appended(var head) -> disk.returned(account, head.seq());
            case AppendOutcome.Lost(var head) -> disk.returned(account, head.seq());
            case AppendOutcome.Unknown() -> {}
        }
        link.awaitResponse();
        return outcome;
    }

    @Override
    public boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        link.sendRequest();
        if (link.happens(link.faultRates().appendLost())) {
            return false;
        }
        if (link.happens(link.faultRates().appendLate())) {
            link.later(() -> disk.log().install(account, previous, next, floor));
            return false;
        }
        boolean isInstalled = disk.log().install(account, previous, next, floor);
        link.awaitResponse();
        return !link.happens(link.faultRates().appendApplied()) && link.isOpen() && isInstalled;
    }

    @Override
    public boolean restart(AccountId account, Head expected, Commit commit, Head next) {
        throw new UnsupportedOperationException("no account follows another server");
    }

    @Override
    public void setStatus(AccountId account, Head.Status expected, Head.Status next) {
        link.run(() -> disk.log().setStatus(account, expected, next));
    }

    @Override
    public void delete(AccountId account) {
        link.run(() -> disk.log().delete(account));
    }

    @Override
    public Optional<LoadedRows> loadedRows() {
        return Optional.empty();
    }
}
