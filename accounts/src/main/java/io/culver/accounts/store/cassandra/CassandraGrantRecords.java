package io.culver.accounts.store.cassandra;

import io.culver.accounts.store.GrantKey;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.SessionEnd;
import io.culver.model.AccountId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Keys of grants and ends of sessions in Cassandra. */
final class CassandraGrantRecords implements GrantRecords {
    private final GrantKeyTable keys;
    private final SessionEndTable ends;

    CassandraGrantRecords(GrantKeyTable keys, SessionEndTable ends) {
        this.keys = keys;
        this.ends = ends;
    }

    @Override
    public void addKey(GrantKey key) {
        keys.insert(key);
    }

    @Override
    public Optional<GrantKey> findKey(UUID id) {
        return keys.find(id);
    }

    @Override
    public List<GrantKey> keys() {
        return keys.list();
    }

    @Override
    public void deleteKey(UUID id) {
        keys.delete(id);
    }

    @Override
    public void add(SessionEnd end) {
        ends.insert(end);
    }

    @Override
    public List<SessionEnd> sessionEnds(Set<AccountId> accounts) {
        return ends.select(accounts);
    }

    @Override
    public void deleteSessionEnds(Instant before) {
        ends.forEach(end -> {
            if (end.time().isBefore(before)) {
                ends.delete(end);
            }
        });
    }
}
