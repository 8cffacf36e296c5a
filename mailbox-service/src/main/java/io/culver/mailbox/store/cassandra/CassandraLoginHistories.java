package io.culver.mailbox.store.cassandra;

import io.culver.mailbox.store.LoginHistories;
import io.culver.mailbox.store.StoredLogins;
import io.culver.model.AccountId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Login histories in Cassandra. */
final class CassandraLoginHistories implements LoginHistories {
    private final LoginHistoryTable table;

    CassandraLoginHistories(LoginHistoryTable table) {
        this.table = table;
    }

    @Override
    public Optional<StoredLogins> find(AccountId account) {
        return table.select(account);
    }

    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, StoredLogins next) {
        return table.swap(account, expected, next).isApplied();
    }

    @Override
    public void delete(AccountId account) {
        var _ = table.delete(account).isApplied();
    }

    @Override
    public Map<AccountId, Instant> lastOf(List<AccountId> accounts) {
        return table.lastOf(accounts);
    }
}
