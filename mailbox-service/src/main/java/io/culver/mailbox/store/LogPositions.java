package io.culver.mailbox.store;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.runtime.Parallel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The positions of receivers in the logs of accounts. An account has a row only while its log may
 * have entries that the receiver waits for, so the rows also list these accounts. Changes of one
 * row are linearizable; after a failure they may have been made.
 */
public interface LogPositions {
    /**
     * What follows the logs. Its number is stored.
     *
     * @param sliceCount in how many slices its rows are; always the same for a number
     */
    record Receiver(int number, int sliceCount) {
        public static final Receiver SPAM_FILTER = new Receiver(1, DirectorySlice.COUNT);

        public static final Receiver STANDBY = new Receiver(3, DirectorySlice.COUNT);

        public List<DirectorySlice> slices() {
            return DirectorySlice.ALL.subList(0, sliceCount);
        }

        /**
         * The slice of an account's row. It is stored, and may differ from that in the directory.
         */
        public DirectorySlice sliceOf(AccountId account) {
            return new DirectorySlice(
                    Math.floorMod(account.value().getLeastSignificantBits(), sliceCount));
        }
    }

    /**
     * One row.
     *
     * @param version new with each change
     * @param turn new whenever a node has sent something to the receiver
     * @param lastBase the latest head to which a commit for the receiver was about to be appended
     */
    record Stored(UUID version, UUID turn, LogPosition position, ModSeq lastBase) {}

    /** The row after the last acknowledged change, or a later one. */
    Optional<Stored> find(Receiver receiver, AccountId account);

    /** Stores the row if the present one has the expected version, or if neither exists. */
    boolean swap(Receiver receiver, AccountId account, Optional<UUID> expected, Stored next);

    /** As {@link #swap}, for a row that need not be durable before the account's next commit is. */
    default boolean swapBeforeCommit(
            Receiver receiver, AccountId account, Optional<UUID> expected, Stored next) {
        return swap(receiver, account, expected, next);
    }

    /** Deletes the row if it has the expected version. */
    boolean delete(Receiver receiver, AccountId account, UUID expected);

    /** Visits the accounts with a row whose {@linkplain Receiver#sliceOf slice} is this one. */
    void forEach(Receiver receiver, DirectorySlice slice, Consumer<AccountId> visitor);

    /** The rows that receivers share. */
    SharedPositionRows shared();

    /** Up to {@code limit} accounts with a row in these slices. */
    default List<AccountId> list(Receiver receiver, Predicate<DirectorySlice> slices, int limit) {
        return receiver.slices().stream()
                .filter(slices)
                .gather(
                        Parallel.mapping(
                                ReceiverLimits.SLICES_AT_ONCE,
                                slice -> {
                                    List<AccountId> found = new ArrayList<>();
                                    forEach(receiver, slice, found::add);
                                    return found;
                                }))
                .flatMap(List::stream)
                .limit(limit)
                .toList();
    }

    /** As {@link #list}, with the rows. */
    default Map<AccountId, Stored> listRows(
            Receiver receiver, Predicate<DirectorySlice> slices, int limit) {
        Map<AccountId, Stored> rows = new LinkedHashMap<>();
        // A row that is deleted meanwhile must not count for the limit.
        for (AccountId account : list(receiver, slices, Integer.MAX_VALUE)) {
            if (rows.size() < limit) {
                find(receiver, account).ifPresent(row -> rows.put(account, row));
            }
        }
        return rows;
    }

    /**
     * Deletes those rows of these accounts that are done. A row that changes after the test stays.
     *
     * @param accounts of one slice
     */
    default void deleteIf(
            Receiver receiver, List<AccountId> accounts, BiPredicate<AccountId, Stored> isDone) {
        for (AccountId account : accounts) {
            var _ =
                    find(receiver, account)
                            .filter(row -> isDone.test(account, row))
                            .map(row -> delete(receiver, account, row.version()));
        }
    }
}
