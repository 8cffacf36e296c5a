package io.culver.mailbox.receiver;

import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.owner.Bookmark;
import io.culver.model.AccountId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The accounts that may have entries for this node to send, in the order of their turns. Each is
 * taken by one sender at a time. Only a cache: the store has a row for each. Thread-safe.
 */
final class WaitingAccounts {
    private final SequencedMap<AccountId, WaitingAccount> queue = new LinkedHashMap<>();

    /** The accounts that senders have taken, with whether they were added again since. */
    private final Map<AccountId, Boolean> taken = new HashMap<>();

    private boolean isClosed;

    /** Adds an account unless it waits already. Returns false if there is no room for it. */
    synchronized boolean add(WaitingAccount added) {
        AccountId account = added.account();
        boolean isKnown = taken.replace(account, true) != null || queue.containsKey(account);
        if (isKnown || queue.size() >= ReceiverLimits.WAITING_ACCOUNTS) {
            return isKnown;
        }
        enqueue(added);
        return true;
    }

    private void enqueue(WaitingAccount account) {
        if (queue.size() >= ReceiverLimits.BOOKMARKS) {
            account.remember(account.bookmark().filter(Bookmark::isOutline));
        }
        queue.put(account.account(), account);
    }

    synchronized boolean hasNext() {
        return !queue.isEmpty() && !isClosed;
    }

    /** The next account. Absent if none waits, or this is closed. */
    synchronized Optional<WaitingAccount> take() {
        if (!hasNext()) {
            return Optional.empty();
        }
        WaitingAccount next = queue.pollFirstEntry().getValue();
        taken.put(next.account(), false);
        return Optional.of(next);
    }

    /** Ends the turn of an account. It waits again if it has more entries, or may have got some. */
    synchronized void release(WaitingAccount account, boolean hasMore) {
        if (taken.remove(account.account(), true) || hasMore) {
            enqueue(account);
        }
        taken.remove(account.account());
    }

    /** The number of accounts, also those that are taken. */
    synchronized int size() {
        return queue.size() + taken.size();
    }

    synchronized void close() {
        isClosed = true;
    }
}
