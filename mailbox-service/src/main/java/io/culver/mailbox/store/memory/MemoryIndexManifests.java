package io.culver.mailbox.store.memory;

import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.model.AccountId;
import io.culver.runtime.WritePermit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Index manifests in memory. */
final class MemoryIndexManifests implements IndexManifests {
    private final Map<AccountId, IndexManifest> manifests = new HashMap<>();

    @Override
    public synchronized Optional<IndexManifest> find(AccountId account) {
        return Optional.ofNullable(manifests.get(account));
    }

    @Override
    public Optional<IndexManifest> findQuickly(AccountId account) {
        return find(account);
    }

    @Override
    public synchronized boolean swap(
            AccountId account, Optional<UUID> expected, IndexManifest next) {
        WritePermit.use();
        CallSizes.checkManifest(next);
        if (!expected.equals(find(account).map(IndexManifest::version))) {
            return false;
        }
        manifests.put(account, next);
        return true;
    }

    @Override
    public synchronized boolean delete(AccountId account, UUID expected) {
        WritePermit.use();
        return find(account).filter(it -> it.version().equals(expected)).isPresent()
                && manifests.remove(account) != null;
    }
}
