package io.culver.accounts.directory;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A directory whose login names are also {@linkplain LoginsByAccountId recorded by account}. */
public record RecordingDirectory(AccountDirectory all, LoginsByAccountId names)
        implements AccountDirectory {
    @Override
    public boolean add(DirectoryEntry entry) {
        return names.naming(entry.account(), entry.login(), entry.login(), () -> all.add(entry));
    }

    @Override
    public Outcome replace(DirectoryEntry entry, DirectoryEntry next) {
        return entry.login().equals(next.login())
                ? all.replace(entry, next)
                : names.naming(
                        entry.account(),
                        entry.login(),
                        next.login(),
                        () -> all.replace(entry, next));
    }

    @Override
    public Optional<DirectoryEntry> find(LoginName name) {
        return all.find(name);
    }

    @Override
    public Optional<DirectoryEntry> findQuickly(LoginName name) {
        return all.findQuickly(name);
    }

    @Override
    public boolean delete(LoginName name, Instant time) {
        return all.delete(name, time);
    }

    @Override
    public void forEach(Consumer<DirectoryEntry> visitor) {
        all.forEach(visitor);
    }

    @Override
    public void forEach(DirectorySlice slice, Consumer<DirectoryEntry> visitor) {
        all.forEach(slice, visitor);
    }

    @Override
    public void forEachDeletion(Consumer<Deletion> visitor) {
        all.forEachDeletion(visitor);
    }

    @Override
    public void forEachDeletion(DirectorySlice slice, Consumer<Deletion> visitor) {
        all.forEachDeletion(slice, visitor);
    }

    @Override
    public Page page(Optional<LoginName> after, int limit) {
        return all.page(after, limit);
    }

    /** An account that is undeleted keeps its record. */
    @Override
    public void forgetDeletion(AccountId account) {
        if (names.find(account).isEmpty()) {
            names.forget(account);
        }
        all.forgetDeletion(account);
    }

    @Override
    public Optional<Deletion> findDeletion(AccountId account) {
        return all.findDeletion(account);
    }

    @Override
    public List<Deletion> findDeletions(Collection<LoginName> wanted) {
        return all.findDeletions(wanted);
    }

    @Override
    public void putDeletion(Deletion deletion) {
        all.putDeletion(deletion);
    }
}
