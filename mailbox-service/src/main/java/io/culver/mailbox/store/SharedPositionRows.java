package io.culver.mailbox.store;

import io.culver.accounts.store.DirectorySlice;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * One row for each account with waiting events, with the positions of all its receivers. After a
 * failure, a change may have been made.
 */
public interface SharedPositionRows {
    /**
     * A row as it was read.
     *
     * @param version new with each change
     */
    record Found(UUID version, Octets value) {}

    /** The row after the last acknowledged change, or a later one. */
    Optional<Found> find(AccountId account);

    /** Stores the row if the present one has the expected version, or if neither exists. */
    boolean swap(AccountId account, Optional<UUID> expected, UUID version, Octets value);

    /** Deletes this version, and never a later one. */
    void delete(AccountId account, Found row);

    /**
     * Visits the rows of these slices and of those between them. The store decides which slice has
     * a row.
     */
    void forEach(DirectorySlice first, DirectorySlice last, BiConsumer<AccountId, Octets> visitor);

    /** The slice of a row in stores that sort by id. */
    static int sliceOf(AccountId account) {
        return (int)
                (account.value().getMostSignificantBits() >>> (Long.SIZE - DirectorySlice.BITS));
    }
}
