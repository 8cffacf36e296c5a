package io.culver.accounts.directory;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A directory that forwards to another one. Each subclass has its own rule for new names, so {@code
 * add} and {@code replace} are left to it.
 */
public abstract class ForwardingDirectory implements AccountDirectory {
    protected final AccountDirectory all;

    protected ForwardingDirectory(AccountDirectory all) {
        this.all = all;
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
    public Page page(Optional<LoginName> after, int limit) {
        return all.page(after, limit);
    }

    @Override
    public void forEach(Consumer<DirectoryEntry> visitor) {
        all.forEach(visitor);
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, Consumer<DirectoryEntry> visitor) {
        all.forEach(first, last, visitor);
    }

    @Override
    public void forEachDeletion(Consumer<Deletion> visitor) {
        all.forEachDeletion(visitor);
    }

    @Override
    public void forEachDeletion(
            DirectorySlice first, DirectorySlice last, Consumer<Deletion> visitor) {
        all.forEachDeletion(first, last, visitor);
    }

    @Override
    public void forgetDeletion(AccountId account) {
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

    @Override
    public void requireRoom(LoginName login, Map<QuotaResource, QuotaSetting> quota) {
        all.requireRoom(login, quota);
    }
}
