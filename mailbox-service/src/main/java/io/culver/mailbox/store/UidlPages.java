package io.culver.mailbox.store;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.List;
import java.util.function.Consumer;

/**
 * Numbered pages of what keeps an account's unique ids of POP3 from changing. Not part of the
 * account's log: versions without POP3 still serve the account, and no checkpoint writes them.
 */
public interface UidlPages {
    /** Pages that one read returns: usually less than 1 MiB. */
    int PER_READ = 16;

    /**
     * A part of the stored UIDLs.
     *
     * @param number not negative
     */
    record Page(int number, Octets value) {}

    /** Up to {@link #PER_READ} pages in the order of their numbers, beginning at {@code from}. */
    List<Page> list(AccountId account, int from);

    /** Stores a page in place of an earlier one. Durable when it returns. */
    void put(AccountId account, Page page);

    void deleteAll(AccountId account);

    /** Visits all pages in the order of their numbers. */
    static void forEach(UidlPages store, AccountId account, Consumer<Page> visitor) {
        List<Page> pages = store.list(account, 0);
        pages.forEach(visitor);
        while (pages.size() == PER_READ) {
            pages = store.list(account, pages.getLast().number() + 1);
            pages.forEach(visitor);
        }
    }
}
