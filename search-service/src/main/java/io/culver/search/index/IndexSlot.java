package io.culver.search.index;

import io.culver.model.AccountId;
import io.culver.runtime.Locks;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of one account's index within {@link OpenIndexes}. The lock of that class guards all
 * methods except those that open and close the index.
 *
 * <p>A slot is used by any number of leases, then retired, and closed by the caller that retired
 * it. A new slot replaces it.
 */
final class IndexSlot {
    private static final Logger log = LoggerFactory.getLogger(IndexSlot.class);

    private final AccountId account;
    private final StoredIndexes stored;
    private int users;
    private Instant lastUsed = Instant.MIN;
    private boolean isRetired;

    /**
     * The last search before the index was opened; absent for a new index, and once it is searched.
     */
    private volatile Optional<Instant> lastSearch = Optional.empty();

    private volatile boolean isDiscarded;

    /** Null until it is opened. */
    private volatile @Nullable AccountIndex index;

    private final Lock opening = new ReentrantLock();
    private volatile @Nullable IndexDirectory directory;

    /** Null unless the index was downloaded when it was opened. */
    private IndexSource.@Nullable Fetched fetched;

    /** Null unless the plain files are to be encrypted when the index is closed. */
    private volatile @Nullable IndexKey conversion;

    IndexSlot(AccountId account, StoredIndexes stored) {
        this.stored = stored;
        this.account = account;
    }

    AccountId account() {
        return account;
    }

    /** Adds a user. False if the index is being closed. */
    boolean enter() {
        if (isRetired || isDiscarded || hasFailed()) {
            return false;
        }
        users++;
        return true;
    }

    void leave(Instant now) {
        users--;
        lastUsed = now;
    }

    void noteSearch() {
        lastSearch = Optional.empty();
    }

    boolean isInUse() {
        return users > 0;
    }

    /** Whether the index is neither in use nor being closed. */
    boolean isUnused() {
        return users == 0 && !isRetired;
    }

    boolean isIdle(Instant since) {
        return isUnused() && lastUsed.isBefore(since);
    }

    /** Whether the index failed, was discarded, was never opened or waits for its encryption. */
    boolean isUnusable() {
        return isDiscarded || index == null || hasFailed() || conversion != null;
    }

    /** Whether its writer has closed itself, as it does when it cannot write. */
    boolean hasFailed() {
        AccountIndex open = index;
        return open != null && !open.isOpen();
    }

    /**
     * How many average indexes take as many file handles as this one; 0 once it is being closed.
     */
    int weight() {
        if (isRetired) {
            return 0;
        }
        AccountIndex open = index;
        return open == null ? 1 : open.weight();
    }

    /** The octets of heap that the index keeps; 0 once it is being closed. */
    long heap() {
        AccountIndex open = index;
        return isRetired || open == null ? 0 : open.heap();
    }

    /** Absent until the index is open. */
    Optional<AccountIndex> opened() {
        return Optional.ofNullable(index);
    }

    boolean isUncommitted() {
        AccountIndex open = index;
        return open != null && open.uncommitted() > 0;
    }

    /** Admits no further users; the caller closes the slot. */
    void retire() {
        isRetired = true;
    }

    void discard() {
        isDiscarded = true;
    }

    void encryptWith(IndexKey key) {
        conversion = key;
    }

    boolean writesPlain() {
        IndexDirectory here = directory;
        return here != null && here.writesPlain();
    }

    boolean isDiscarded() {
        return isDiscarded;
    }

    /**
     * Opens the index. Downloads it if this disk has none, and creates it if the source has none
     * either.
     */
    AccountIndex open(
            IndexSettings settings, IndexSource source, IndexSource.Room room, SharedMerges merges)
            throws IOException {
        opening.lock();
        try {
            AccountIndex open = index;
            if (open != null) {
                return open;
            }
            IndexDirectory here = directory();
            CommitStamp stamp = here.verify();
            CommitStamp known = stamp.isEmpty() ? fetch(here, source, room, stamp) : stamp;
            return open(here, known, settings, merges);
        } finally {
            opening.unlock();
        }
    }

    /** Returns the stamp of the downloaded index, or {@code before} if the source has none. */
    private CommitStamp fetch(
            IndexDirectory here, IndexSource source, IndexSource.Room room, CommitStamp before)
            throws IOException {
        Optional<IndexSource.Fetched> found = source.fetch(account, here.files(), room);
        if (found.isEmpty()) {
            return before;
        }
        CommitStamp stamp = here.verify();
        if (stamp.isEmpty()) {
            found.get().discard();
        } else {
            fetched = found.get();
            lastSearch = Optional.of(Instant.EPOCH); // a purge downloads it, too
        }
        return stamp;
    }

    /** Opens the index. Absent if this disk has none, or if another thread is opening it. */
    Optional<AccountIndex> openHere(IndexSettings settings, SharedMerges merges)
            throws IOException {
        AccountIndex open = index;
        if (open != null) {
            return Optional.of(open);
        }
        if (!opening.tryLock()) {
            return Optional.empty();
        }
        try {
            open = index;
            if (open != null) {
                return Optional.of(open);
            }
            IndexDirectory here = directory();
            if (here.isEmpty()) {
                return Optional.empty();
            }
            CommitStamp stamp = here.verify();
            return stamp.isEmpty()
                    ? Optional.empty()
                    : Optional.of(open(here, stamp, settings, merges));
        } finally {
            opening.unlock();
        }
    }

    private AccountIndex open(
            IndexDirectory here, CommitStamp stamp, IndexSettings settings, SharedMerges merges)
            throws IOException {
        AccountIndex opened = AccountIndex.open(here, stamp, settings, merges.scheduler());
        index = opened;
        return opened;
    }

    private IndexDirectory directory() throws IOException {
        IndexDirectory found = directory;
        if (found == null) {
            found = stored.directory(account);
            directory = found;
            if (!found.isEmpty()) {
                lastSearch = Optional.of(found.lastUsed());
            }
        }
        return found;
    }

    /**
     * Closes the index, and deletes it if it was discarded. After a failure, uncommitted messages
     * are indexed again.
     */
    void close() {
        Locks.run(opening, this::closeFiles);
    }

    private void closeFiles() {
        IndexSource.Fetched origin = fetched;
        if (origin != null && isDiscarded) {
            origin.discard();
        }
        IndexKey key = conversion;
        try (IndexDirectory closing = isDiscarded || key != null ? directory() : directory) {
            AccountIndex open = index;
            if (open != null && isDiscarded) {
                open.rollback();
            } else if (open != null) {
                open.close();
            }
            // Looking for an index creates its directory, whose name is the account's id.
            if (closing != null && (isDiscarded || closing.isEmpty())) {
                closing.delete();
            } else if (closing != null) {
                if (key != null) {
                    encrypt(closing, key);
                }
                closing.noteUse(lastSearch.orElse(lastUsed));
            }
        } catch (IOException | RuntimeException e) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(e)
                    .log("Search index could not be closed cleanly; recent mail is indexed again");
        }
    }

    private void encrypt(IndexDirectory closed, IndexKey key) {
        try {
            closed.encrypt(key);
        } catch (IOException e) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(e)
                    .log("Search index could not be encrypted; this is retried");
        }
    }
}
