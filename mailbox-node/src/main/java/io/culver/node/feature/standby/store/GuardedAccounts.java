package io.culver.node.feature.standby.store;

import io.culver.accounts.directory.ForwardingDirectory;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.accounts.store.StoredCredential;
import io.culver.accounts.store.StoredLogins;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.storage.catalogue.Catalogue;
import io.culver.storage.catalogue.Fate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The ports of accounts behind a {@link WriteGuard}. */
final class GuardedAccounts {
    private GuardedAccounts() {}

    static AccountStore of(AccountStore plain, WriteGuard guard, Catalogue catalogue) {
        return new AccountStore(
                new Directory(plain.directory(), guard),
                new Credentials(plain.credentials(), guard),
                new Logins(plain.logins(), guard),
                plain.grants(),
                new Sharing(plain.sharing(), guard),
                new Rows(plain.registry(), guard, catalogue));
    }

    private static final class Directory extends ForwardingDirectory {
        private final WriteGuard guard;

        Directory(AccountDirectory all, WriteGuard guard) {
            super(all);
            this.guard = guard;
        }

        @Override
        public boolean add(DirectoryEntry entry) {
            // First, as nobody repeats an addition that has failed after its write.
            guard.later().note(entry.account(), LaterChanges.ADDED);
            return guard.changeAndGet(entry.account(), () -> all.add(entry));
        }

        @Override
        public AccountDirectory.Outcome replace(DirectoryEntry entry, DirectoryEntry next) {
            AccountDirectory.Outcome outcome =
                    guard.changeAndGet(entry.account(), () -> all.replace(entry, next));
            if (outcome == AccountDirectory.Outcome.DONE) {
                guard.later().replaced(entry, next);
            }
            return outcome;
        }

        @Override
        public boolean delete(LoginName name, Instant time) {
            Optional<DirectoryEntry> found = all.find(name);
            found.ifPresent(it -> guard.later().deleting(it.account()));
            return found.filter(
                            it -> guard.changeAndGet(it.account(), () -> all.delete(name, time)))
                    .isPresent();
        }

        @Override
        public void forgetDeletion(AccountId account) {
            guard.change(account, () -> all.forgetDeletion(account));
        }

        @Override
        public void putDeletion(Deletion deletion) {
            guard.change(deletion.entry().account(), () -> all.putDeletion(deletion));
        }
    }

    private record Credentials(CredentialStore all, WriteGuard guard) implements CredentialStore {
        @Override
        public List<StoredCredential> list(AccountId account) {
            return all.list(account);
        }

        @Override
        public boolean has(AccountId account, String id) {
            return all.has(account, id);
        }

        @Override
        public boolean add(AccountId account, StoredCredential credential) {
            return noted(account, credential.id(), () -> all.add(account, credential));
        }

        @Override
        public boolean replace(AccountId account, StoredCredential expected, Octets next) {
            return guard.changeAndGet(account, () -> all.replace(account, expected, next));
        }

        @Override
        public boolean delete(AccountId account, String id) {
            return noted(account, id, () -> all.delete(account, id));
        }

        private boolean noted(AccountId account, String id, Supplier<Boolean> write) {
            boolean isWritten = guard.changeAndGet(account, write);
            guard.later().noteIfLive(account, id);
            return isWritten;
        }

        @Override
        public void deleteAll(AccountId account) {
            guard.change(account, () -> all.deleteAll(account));
        }
    }

    private record Logins(LoginHistories all, WriteGuard guard) implements LoginHistories {
        @Override
        public Optional<StoredLogins> find(AccountId account) {
            return all.find(account);
        }

        @Override
        public Optional<StoredLogins> findQuickly(AccountId account) {
            return all.findQuickly(account);
        }

        @Override
        public boolean swap(AccountId account, Optional<UUID> expected, StoredLogins next) {
            return guard.changeAndGet(account, () -> all.swap(account, expected, next));
        }

        @Override
        public void delete(AccountId account) {
            guard.change(account, () -> all.delete(account));
        }

        @Override
        public Map<AccountId, Instant> lastOf(List<AccountId> accounts) {
            return all.lastOf(accounts);
        }
    }

    private record Sharing(SharingRecords all, WriteGuard guard) implements SharingRecords {
        @Override
        public List<SharingRecords.Owner> owners(List<AccountId> users, int limit) {
            return all.owners(users, limit);
        }

        @Override
        public Optional<SharingRecords.Owner> find(AccountId user, AccountId owner) {
            return all.find(user, owner);
        }

        @Override
        public void forEach(
                DirectorySlice first,
                DirectorySlice last,
                BiConsumer<AccountId, AccountId> visitor) {
            all.forEach(first, last, visitor);
        }

        @Override
        public void put(AccountId user, SharingRecords.Owner owner) {
            // A renaming writes the records of a user's groups again, and grants nothing.
            boolean isNew = guard.later().areNoted() && all.find(user, owner.account()).isEmpty();
            guard.change(
                    () -> RecordKey.ofShare(user, owner.account()), () -> all.put(user, owner));
            if (isNew) {
                guard.later().shared(user, owner.account());
            }
        }

        @Override
        public void delete(AccountId user, AccountId owner) {
            guard.change(() -> RecordKey.ofShare(user, owner), () -> all.delete(user, owner));
            guard.later().shared(user, owner);
        }

        @Override
        public void deleteAll(AccountId user) {
            owners(List.of(user), Integer.MAX_VALUE).forEach(it -> delete(user, it.account()));
        }
    }

    /** Refuses sections without a declaration, as nothing would ship or erase them. */
    private record Rows(Registry all, WriteGuard guard, Catalogue catalogue) implements Registry {
        @Override
        public Registry ownedBy(AccountId account) {
            return new Rows(all.ownedBy(account), guard, catalogue);
        }

        @Override
        public Optional<Registry.Row> find(String section, String name) {
            return all.find(section, name);
        }

        @Override
        public List<Registry.Row> list(String section, String after, int limit) {
            return all.list(section, after, limit);
        }

        @Override
        public void forEach(
                DirectorySlice first, DirectorySlice last, Consumer<Registry.Row> visitor) {
            all.forEach(first, last, visitor);
        }

        @Override
        public boolean add(Registry.Row row) {
            return write(row, () -> all.add(row))
                    && noted(row, LaterChanges.ADDED, Optional.empty());
        }

        @Override
        public boolean replace(Registry.Row expected, Octets next) {
            return write(expected, () -> all.replace(expected, next))
                    && noted(expected, LaterChanges.CHANGED, Optional.of(next));
        }

        @Override
        public boolean delete(Registry.Row expected) {
            return write(expected, () -> all.delete(expected))
                    && noted(expected, LaterChanges.CHANGED, Optional.empty());
        }

        private boolean noted(Registry.Row row, String part, Optional<Octets> next) {
            guard.later().written(row, part, next);
            return true;
        }

        private boolean write(Registry.Row row, Supplier<Boolean> write) {
            return catalogue.require(row.section()).fate().standby() == Fate.Standby.SHIPPED
                    ? guard.changeAndGet(() -> RecordKey.of(row), write)
                    : write.get();
        }
    }
}
