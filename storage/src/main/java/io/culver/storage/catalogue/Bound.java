package io.culver.storage.catalogue;

/**
 * What limits one Cassandra partition, in words for the manual. N is the number of accounts.
 *
 * @param tombstones those that one read can pass
 */
public record Bound(String rows, String tombstones) {
    /** Only single rows are read, so no read passes tombstones. */
    public static Bound readByName(String rows) {
        return new Bound(rows, "by name");
    }
}
