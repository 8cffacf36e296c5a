package io.culver.node.feature.takeover;

import io.culver.accounts.store.AccountStore;
import io.culver.mailbox.store.Store;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Finds the stores and backups that stem from the same store as this one. */
public interface OtherStores {
    OtherStores NONE = (_, _) -> List.of();

    /**
     * One of them.
     *
     * @param lead positive if it has more changes than the restored backup; the more, the higher
     * @param opener may throw anything
     */
    record Candidate(String place, long lead, Supplier<Opened> opener) {}

    /** A store that must only be read. */
    record Opened(Store store, AccountStore accounts) implements AutoCloseable {
        @Override
        public void close() {
            store.close();
        }
    }

    /**
     * Opens none of them.
     *
     * @param named what the operator has named besides
     * @param unreadable gets places that may have later changes, with the causes
     */
    List<Candidate> find(List<String> named, BiConsumer<String, String> unreadable);
}
