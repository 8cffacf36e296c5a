package io.culver.mailbox.receiver;

import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.owner.Bookmark;
import io.culver.model.AccountId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The accounts that may have entries for this node to send, in the order of their turns. Each is
 * taken by one sender at a time. Only a cache: the store has a row for each. Thread-safe.
 */
final class WaitingAccounts {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final SequencedMap<AccountId, WaitingAccount> queue = new LinkedHashMap<>();

    /** The accounts that senders have taken, with whether they were added again since. */
    private final Map<AccountId, Boolean> taken = new HashMap<>();

    private boolean isClosed;

    /** Adds an account unless it waits already. Returns false if there is no room for it. */
    boolean add(WaitingAccount added) {
        lock.lock();
        try {
            AccountId account = added.account();
            boolean isKnown = taken.replace(account, true) != null || queue.containsKey(account);
            if (isKnown || queue.size() >= ReceiverLimits.WAITING_ACCOUNTS) {
                return isKnown;
            }
            enqueue(added);
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void enqueue(WaitingAccount account) {
        if (queue.size() >= ReceiverLimits.BOOKMARKS) {
            account.remember(account.bookmark().filter(Bookmark::isOutline));
        }
        queue.put(account.account(), account);
        changed.signal();
    }

    /** Waits for the next account. Absent once this is closed. */
    Optional<WaitingAccount> take() {
        lock.lock();
        try {
            while (queue.isEmpty() && !isClosed) {
                changed.awaitUninterruptibly();
            }
            if (isClosed) {
                return Optional.empty();
            }
            WaitingAccount next = queue.pollFirstEntry().getValue();
            taken.put(next.account(), false);
            return Optional.of(next);
        } finally {
            lock.unlock();
        }
    }

    /** Ends the turn of an account. It waits again if it has more entries, or may have got some. */
    void release(WaitingAccount account, boolean hasMore) {
        lock.lock();
        try {
            if (taken.remove(account.account(), true) || hasMore) {
                enqueue(account);
            }
            taken.remove(account.account());
        } finally {
            lock.unlock();
        }
    }

    /** The number of accounts, also those that are taken. */
    int size() {
        lock.lock();
        try {
            return queue.size() + taken.size();
        } finally {
            lock.unlock();
        }
    }

    void close() {
        lock.lock();
        try {
            isClosed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
