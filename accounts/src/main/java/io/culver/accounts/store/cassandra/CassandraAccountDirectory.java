package io.culver.accounts.store.cassandra;

import static com.datastax.oss.driver.api.core.ConsistencyLevel.LOCAL_QUORUM;
import static com.datastax.oss.driver.api.core.ConsistencyLevel.LOCAL_SERIAL;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DeletionIndex;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.cassandra.AccountNameTable.Claim;
import io.culver.accounts.store.cassandra.LoginTable.Keyed;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.runtime.WritePermit;
import io.culver.storage.cassandra.CasOutcome;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Accounts and records of deletions in Cassandra.
 *
 * <p>An account is one row of {@code login}, which lists its names. A new name is first claimed in
 * {@code account_name}, and has no effect until the row lists it. So one conditional write of the
 * row changes all names at once. A process that dies before that leaves claims that others can take
 * over after a minute.
 */
final class CassandraAccountDirectory implements AccountDirectory {
    private final LoginTable accounts;
    private final AccountNameTable names;
    private final DeletedAccountTable deletions;
    private final DeletionIndex index;

    CassandraAccountDirectory(
            LoginTable accounts,
            AccountNameTable names,
            DeletedAccountTable deletions,
            DeletionIndex index) {
        this.index = index;
        this.accounts = accounts;
        this.names = names;
        this.deletions = deletions;
    }

    @Override
    public Optional<DirectoryEntry> find(LoginName name) {
        return row(name).map(Keyed::entry);
    }

    /**
     * Reads at LOCAL_QUORUM, which has every successful change. LOCAL_SERIAL would also settle
     * those of unknown outcome, but each such read is written to the commit log.
     */
    @Override
    public Optional<DirectoryEntry> findQuickly(LoginName name) {
        return row(name, LOCAL_QUORUM).map(Keyed::entry);
    }

    private Optional<Keyed> row(LoginName name) {
        return row(name, LOCAL_SERIAL);
    }

    /**
     * The name is the key of the account's row, unless it is an alias or the account was renamed.
     */
    private Optional<Keyed> row(LoginName name, ConsistencyLevel level) {
        return accounts.select(name, level)
                .filter(row -> row.has(name))
                .or(() -> names.select(name, level).flatMap(claim -> claimedRow(claim, level)));
    }

    /** The row that a claim points to, if it lists the name. */
    private Optional<Keyed> claimedRow(Claim claim, ConsistencyLevel level) {
        return accounts.select(claim.key(), level).filter(row -> row.has(claim.name()));
    }

    @Override
    public boolean add(DirectoryEntry entry) {
        // A renamed account may still have the row with this key.
        boolean isFree = accounts.select(entry.login(), LOCAL_SERIAL).isEmpty();
        LoginName key = isFree ? entry.login() : new LoginName(entry.account().toString());
        return claim(entry.names(), key) && accounts.insert(new Keyed(key, entry)).isApplied();
    }

    @Override
    public Outcome replace(DirectoryEntry entry, DirectoryEntry next) {
        Optional<Keyed> row = row(entry.login()).filter(it -> it.entry().equals(entry));
        if (row.isEmpty()) {
            return Outcome.CHANGED;
        }
        List<Claim> old = claims(row.get(), without(entry.names(), next.names()));
        if (!claim(without(next.names(), entry.names()), row.get().key())) {
            return Outcome.TAKEN;
        }
        if (!accounts.replace(row.get(), next).isApplied()) {
            return Outcome.CHANGED;
        }
        old.forEach(names::delete);
        return Outcome.DONE;
    }

    private static Set<LoginName> without(Set<LoginName> all, Set<LoginName> some) {
        return all.stream()
                .filter(it -> !some.contains(it))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Claims names for the row with this key. Returns false if one is taken, or claimed at the same
     * moment. Then the other names stay claimed, as another change of the account may rely on their
     * claims.
     */
    private boolean claim(Set<LoginName> wanted, LoginName key) {
        Map<LoginName, Optional<Claim>> old =
                wanted.stream()
                        .collect(Collectors.toMap(it -> it, it -> names.select(it, LOCAL_SERIAL)));
        for (var name : old.entrySet()) {
            if (isTaken(name.getKey(), name.getValue(), key)) {
                return false;
            }
        }
        for (var name : old.entrySet()) {
            if (!write(Claim.of(name.getKey(), key), name.getValue())) {
                return false;
            }
        }
        return true;
    }

    /** Whether another row than the one with this key has the name, or is about to get it. */
    private boolean isTaken(LoginName name, Optional<Claim> claim, LoginName key) {
        boolean isClaimed =
                claim.filter(it -> !it.key().equals(key))
                        .filter(it -> it.isPending() || claimedRow(it, LOCAL_SERIAL).isPresent())
                        .isPresent();
        // Accounts that version 0.1 added have no claim.
        return isClaimed
                || accounts.select(name, LOCAL_SERIAL)
                        .filter(row -> row.has(name) && !row.key().equals(key))
                        .isPresent();
    }

    /** Returns false if the stored claim is no longer the old one. */
    private boolean write(Claim claim, Optional<Claim> old) {
        return old.map(it -> names.replace(it, claim))
                .orElseGet(() -> names.insert(claim))
                .isApplied();
    }

    /** The claims of an account to some of its names. */
    private List<Claim> claims(Keyed row, Set<LoginName> some) {
        return some.stream()
                .flatMap(name -> names.select(name, LOCAL_SERIAL).stream())
                .filter(claim -> claim.key().equals(row.key()))
                .toList();
    }

    @Override
    public boolean delete(LoginName name, Instant time) {
        Optional<Keyed> row = row(name);
        if (row.isEmpty()) {
            return false;
        }
        List<Claim> claims = claims(row.get(), row.get().entry().names());
        var deletion = new Deletion(row.get().entry(), time);
        putDeletion(deletion);
        CasOutcome outcome = accounts.delete(row.get());
        if (outcome == CasOutcome.APPLIED || outcome == CasOutcome.UNKNOWN) {
            keepRecord(deletion);
        }
        boolean isDeleted = outcome.isApplied();
        if (isDeleted) {
            claims.forEach(names::delete);
        }
        return isDeleted;
    }

    /**
     * If this node has hung while it sent the deletion, the account may have been undeleted
     * meanwhile. It must not vanish without a record.
     */
    private void keepRecord(Deletion deletion) {
        if (deletions.find(deletion.entry().account()).isEmpty()) {
            WritePermit.NONE.run(() -> putDeletion(deletion));
        }
    }

    @Override
    public Page page(Optional<LoginName> after, int limit) {
        return Page.of(
                accounts.after(after, limit).stream()
                        .map(it -> new Page.Entry(it.key(), it.entry()))
                        .toList(),
                limit);
    }

    @Override
    public void forEach(Consumer<DirectoryEntry> visitor) {
        accounts.forEach(visitor);
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, Consumer<DirectoryEntry> visitor) {
        accounts.forEach(first, last, visitor);
    }

    @Override
    public void forEachDeletion(Consumer<Deletion> visitor) {
        deletions.forEach(visitor);
    }

    @Override
    public void forEachDeletion(
            DirectorySlice first, DirectorySlice last, Consumer<Deletion> visitor) {
        deletions.forEach(first, last, visitor);
    }

    @Override
    public void forgetDeletion(AccountId account) {
        deletions.find(account).ifPresent(it -> index.remove(it.entry()));
        deletions.delete(account);
    }

    @Override
    public Optional<Deletion> findDeletion(AccountId account) {
        return deletions.find(account);
    }

    @Override
    public void putDeletion(Deletion deletion) {
        AccountId account = deletion.entry().account();
        Optional<Deletion> before = deletions.find(account);
        index.add(deletion.entry());
        before.ifPresent(it -> index.removeOutdated(it.entry(), deletion.entry()));
        deletions.write(deletion);
    }

    @Override
    public List<Deletion> findDeletions(Collection<LoginName> wanted) {
        if (!index.isComplete()) {
            return AccountDirectory.scanDeletions(this, wanted);
        }
        return wanted.stream()
                .flatMap(index::accounts)
                .distinct()
                .flatMap(it -> deletions.find(it).stream())
                .filter(it -> !Collections.disjoint(it.entry().names(), wanted))
                .toList();
    }

    @Override
    public void requireRoom(LoginName login, Map<QuotaResource, QuotaSetting> quota) {}
}
