package io.culver.accounts.store;

import io.culver.model.AccountId;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One of the parts in which the directory can be listed. The store decides which part has an
 * account; on Cassandra, each is a range of tokens.
 */
public record DirectorySlice(int index) {
    public static final int BITS = 10;

    /** Enough to divide them between a hundred nodes. The same on all nodes of all versions. */
    public static final int COUNT = 1 << BITS;

    public static final List<DirectorySlice> ALL =
            IntStream.range(0, COUNT).mapToObj(DirectorySlice::new).toList();

    public DirectorySlice {
        if (index < 0 || index >= COUNT) {
            throw new IllegalArgumentException("slice out of range: " + index);
        }
    }

    /** For stores that divide accounts by their ids. */
    public boolean contains(AccountId account) {
        return Math.floorMod(account.value().hashCode(), COUNT) == index;
    }

    /** This slice and the following ones, with the last. */
    public List<DirectorySlice> upTo(DirectorySlice last) {
        return ALL.subList(index, last.index + 1);
    }
}
