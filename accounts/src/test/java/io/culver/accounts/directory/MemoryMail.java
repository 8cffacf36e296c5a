package io.culver.accounts.directory;

import io.culver.model.AccountId;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Stands for the mail of accounts, of which it knows only whether it is open. */
public final class MemoryMail implements MailLifecycle {
    private static final Duration RETENTION = Duration.ofDays(14);

    private final Set<AccountId> open = ConcurrentHashMap.newKeySet();
    private final Map<AccountId, Map<QuotaResource, QuotaSetting>> quotas =
            new ConcurrentHashMap<>();
    private final Clock clock;

    public MemoryMail(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void create(AccountId account, Map<QuotaResource, QuotaSetting> quota) {
        open.add(account);
        quotas.put(account, quota);
    }

    /** The number of accounts whose mail is open. */
    public int count() {
        return open.size();
    }

    @Override
    public Map<QuotaResource, QuotaSetting> quotaSettings(AccountId account) {
        return quotas.getOrDefault(account, Map.of());
    }

    @Override
    public void discard(AccountId account) {
        open.remove(account);
    }

    @Override
    public List<AccountId> existing(List<AccountId> accounts) {
        return accounts.stream().filter(open::contains).toList();
    }

    @Override
    public Shares shares(AccountId account) {
        return Shares.NONE;
    }

    @Override
    public void close(AccountId account) {
        open.remove(account);
    }

    @Override
    public void open(AccountId account) {
        open.add(account);
    }

    @Override
    public void deleteIndex(AccountId account) {}

    @Override
    public boolean deleteContents(AccountId account) {
        return true;
    }

    @Override
    public Instant removedSoon(AccountId account) {
        return clock.instant().minus(RETENTION);
    }

    @Override
    public boolean isWithinRetention(AccountId account, Instant deleted) {
        return deleted.plus(RETENTION).isAfter(clock.instant());
    }

    @Override
    public Optional<String> nameForm(AccountId account) {
        return Optional.of("");
    }

    @Override
    public boolean isClosed(AccountId account) {
        return !open.contains(account);
    }
}
