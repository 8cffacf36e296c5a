package io.culver.mailbox.store;

import io.culver.model.AccountId;
import io.culver.model.ThreadId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The threads of an account's replies, by hashes of their Message-ID. A link replaces the one in
 * its slot, which bounds the table. A lost link can only split a thread.
 */
public interface ThreadLinks {
    /** A link outlasts 1,000 further replies with a chance of 99.6 %. Part of the stored format. */
    int SLOTS = 1 << 18;

    record Link(long message, ThreadId thread) {}

    static int slot(long message) {
        return Math.floorMod(message, SLOTS);
    }

    /** The links in these slots. */
    List<Link> find(AccountId account, Set<Integer> slots);

    /** Stores up to 1,000 links by their slots. Durable as a meta. */
    void put(AccountId account, Map<Integer, Link> links);

    /** Deletes the links in up to 1,000 slots. */
    void delete(AccountId account, Set<Integer> slots);

    void deleteAll(AccountId account);
}
