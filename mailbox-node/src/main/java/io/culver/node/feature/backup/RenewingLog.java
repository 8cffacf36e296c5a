package io.culver.node.feature.backup;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The logs of a restored store. Each account is renewed before its log is first used. Thread-safe.
 */
final class RenewingLog implements AccountLog {
    private final AccountLog logs;
    private final Renewals renewals;

    /** The accounts that this node has used. Each renews its account once. */
    private final Cache<AccountId, FirstUse> used =
            Caffeine.newBuilder()
                    .maximumSize(LifeLimits.KNOWN_RENEWALS)
                    .executor(Runnable::run)
                    .build();

    RenewingLog(AccountLog logs, Renewals renewals) {
        this.logs = logs;
        this.renewals = renewals;
    }

    private final class FirstUse {
        private boolean isOver;

        synchronized void await(AccountId account) {
            if (!isOver) {
                var _ = renewals.renew(account);
                isOver = true;
            }
        }
    }

    private AccountId renewed(AccountId account) {
        if (!renewals.isOver()) {
            used.get(account, _ -> new FirstUse()).await(account);
        }
        return account;
    }

    /**
     * For calls that need no key, by which an account is deleted. Nobody can read its mail before
     * it is renewed.
     */
    private AccountId renewedIfPossible(AccountId account) {
        return Cause.MISSING_KEY.otherwise(() -> renewed(account), account);
    }

    @Override
    public void create(AccountId account, Head beginning) {
        if (!renewals.isOver() && logs.head(account).isEmpty()) {
            renewals.exempt(account);
        }
        logs.create(account, beginning);
    }

    @Override
    public Map<AccountId, Head> heads(List<AccountId> accounts) {
        return logs.heads(accounts.stream().map(this::renewedIfPossible).toList());
    }

    @Override
    public Optional<Head> head(AccountId account) {
        return logs.head(renewedIfPossible(account));
    }

    @Override
    public Optional<OutlinedHead> outlinedHead(AccountId account) {
        return logs.outlinedHead(renewedIfPossible(account));
    }

    @Override
    public void putOutline(AccountId account, Head at, Octets outline) {
        logs.putOutline(renewed(account), at, outline);
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        return logs.entries(renewed(account), since, limit);
    }

    @Override
    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
        return logs.append(renewed(account), expected, commit);
    }

    @Override
    public boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        return logs.install(renewed(account), previous, next, floor);
    }

    @Override
    public boolean restart(AccountId account, Head expected, Commit commit, Head next) {
        return logs.restart(renewed(account), expected, commit, next);
    }

    @Override
    public void setStatus(AccountId account, Head.Status expected, Head.Status next) {
        logs.setStatus(renewedIfPossible(account), expected, next);
    }

    @Override
    public void delete(AccountId account) {
        logs.delete(renewedIfPossible(account));
    }

    @Override
    public Optional<LoadedRows> loadedRows() {
        return logs.loadedRows();
    }
}
