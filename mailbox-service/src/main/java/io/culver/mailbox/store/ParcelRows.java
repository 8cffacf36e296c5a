package io.culver.mailbox.store;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.NeedsBucket;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The rows that say what is in object storage: numbered values of each account, which are replaced
 * by compare-and-set. A read returns every change that was acknowledged before it.
 */
public interface ParcelRows {
    /**
     * A row.
     *
     * @param version random, different for each value
     */
    record Stored(long number, UUID version, Octets value) {}

    Optional<Stored> find(AccountId account, long number);

    /**
     * Up to {@code limit} rows in the order of their numbers, beginning at {@code from}, which is
     * not negative.
     */
    List<Stored> list(AccountId account, long from, int limit);

    /**
     * Replaces the row of this version, or adds one if {@code expected} is absent. Durable when it
     * returns, together with every chunk stored before. Returns false, without a change, if the
     * present version is another one.
     */
    boolean swap(AccountId account, Optional<UUID> expected, Stored next);

    /** Deletes the row of this version. Returns false if the present version is another one. */
    boolean delete(AccountId account, long number, UUID expected);

    /** Visits each account that has a row. */
    void forEachAccount(Consumer<AccountId> visitor);

    NeedsBucket needsBucket();
}
