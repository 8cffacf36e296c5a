package io.culver.accounts.directory;

import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/**
 * Caches which accounts share mailboxes with everybody, as each LIST of each user needs these
 * records. Changes by this node show at once, others after {@link AccountLimits#ANYONE_CACHED}.
 * Rights are not cached: they are in the accounts' logs.
 */
public final class SharedWithAnyone implements SharingRecords {
    private final SharingRecords stored;
    private final Clock clock;
    private final AtomicReference<Cached> cached = new AtomicReference<>(Cached.expired());

    public SharedWithAnyone(SharingRecords stored, Clock clock) {
        this.stored = stored;
        this.clock = Clocks.neverBack(clock);
    }

    private record Cached(List<Owner> owners, Instant read) {
        /** A new object each time, so that a read that began earlier cannot replace it. */
        static Cached expired() {
            return new Cached(List.of(), Instant.MIN);
        }

        boolean isValidAt(Instant now) {
            return !now.isBefore(read) && now.isBefore(read.plus(AccountLimits.ANYONE_CACHED));
        }
    }

    /** Uses the cache only for {@link #ANYONE} alone, with the limit of LIST. */
    @Override
    public List<Owner> owners(List<AccountId> users, int limit) {
        if (!users.equals(List.of(ANYONE)) || limit != AccountLimits.SHARING_ACCOUNTS) {
            return stored.owners(users, limit);
        }
        Cached before = cached.get();
        Instant now = clock.instant();
        if (before.isValidAt(now)) {
            return before.owners;
        }
        List<Owner> owners = readOrKeep(before);
        cached.compareAndSet(before, new Cached(owners, now));
        return owners;
    }

    /** One partition must not fail the LIST of all users. */
    private List<Owner> readOrKeep(Cached before) {
        try {
            return List.copyOf(stored.owners(List.of(ANYONE), AccountLimits.SHARING_ACCOUNTS));
        } catch (MailException failure) {
            if (before.read.equals(Instant.MIN)) {
                throw failure;
            }
            return before.owners;
        }
    }

    @Override
    public void put(AccountId user, Owner owner) {
        change(user, () -> stored.put(user, owner));
    }

    @Override
    public void delete(AccountId user, AccountId owner) {
        change(user, () -> stored.delete(user, owner));
    }

    @Override
    public void deleteAll(AccountId user) {
        change(user, () -> stored.deleteAll(user));
    }

    private void change(AccountId user, Runnable write) {
        try {
            write.run();
        } finally { // a write that failed may have taken effect
            if (user.equals(ANYONE)) {
                cached.set(Cached.expired());
            }
        }
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, BiConsumer<AccountId, AccountId> visitor) {
        stored.forEach(first, last, visitor);
    }

    @Override
    public Optional<Owner> find(AccountId user, AccountId owner) {
        return stored.find(user, owner);
    }
}
