package io.culver.node.feature.standby.store;

import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.store.ExpiryRows;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.node.feature.standby.link.RecordKey;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** The small ports of mail behind a {@link WriteGuard}. */
final class GuardedSettings {
    private GuardedSettings() {}

    record Pages(UidlPages all, WriteGuard guard) implements UidlPages {
        @Override
        public List<UidlPages.Page> list(AccountId account, int from) {
            return all.list(account, from);
        }

        @Override
        public void put(AccountId account, UidlPages.Page page) {
            guard.change(account, () -> all.put(account, page));
        }

        @Override
        public void deleteAll(AccountId account) {
            guard.change(account, () -> all.deleteAll(account));
        }
    }

    record Expiries(ExpiryRows all, WriteGuard guard) implements ExpiryRows {
        @Override
        public ExpiryRows.Stored find(AccountId account) {
            return all.find(account);
        }

        @Override
        public void put(AccountId account, ExpirySetting setting) {
            guard.change(account, () -> all.put(account, setting));
            guard.later().noteIfLive(account, LaterChanges.EXPIRY);
        }

        @Override
        public void putCheck(AccountId account, Octets check) {
            all.putCheck(account, check);
        }

        @Override
        public void delete(AccountId account) {
            guard.change(account, () -> all.delete(account));
        }
    }

    /** One of the manifests has the scripts for all users. */
    record Scripts(IndexManifests all, WriteGuard guard) implements IndexManifests {
        @Override
        public Optional<IndexManifest> find(AccountId account) {
            return all.find(account);
        }

        @Override
        public Optional<IndexManifest> findQuickly(AccountId account) {
            return all.findQuickly(account);
        }

        @Override
        public boolean swap(AccountId account, Optional<UUID> expected, IndexManifest next) {
            return write(account, () -> all.swap(account, expected, next));
        }

        @Override
        public boolean delete(AccountId account, UUID expected) {
            return write(account, () -> all.delete(account, expected));
        }

        private boolean write(AccountId row, Supplier<Boolean> write) {
            if (!row.equals(StoredGlobalScripts.ROW)) {
                return write.get();
            }
            boolean isWritten = guard.changeAndGet(() -> RecordKey.SCRIPTS, write);
            guard.later().note(RecordKey.SCRIPTS.id(), LaterChanges.CHANGED);
            return isWritten;
        }
    }
}
