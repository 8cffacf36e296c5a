package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.type.DataTypes;
import io.culver.accounts.store.DirectorySlice;
import java.util.Optional;

/** Divides a table into slices by equal ranges of the tokens of {@code Murmur3Partitioner}. */
final class TokenRanges {
    private static final long TOKENS = 1L << (Long.SIZE - DirectorySlice.BITS);

    private TokenRanges() {}

    /**
     * The statement that reads a slice. With other partitioners, the first slice has all rows and
     * the others have no statement.
     *
     * @param range reads the tokens from {@code first_token} to {@code last_token}, inclusive
     * @param all reads the whole table
     */
    static Optional<BoundStatement> select(
            DirectorySlice slice, PreparedStatement range, PreparedStatement all) {
        if (!range.getVariableDefinitions().get("first_token").getType().equals(DataTypes.BIGINT)) {
            return slice.index() == 0 ? Optional.of(all.bind()) : Optional.empty();
        }
        long first = Long.MIN_VALUE + slice.index() * TOKENS;
        return Optional.of(
                range.bind()
                        .setLong("first_token", first)
                        .setLong("last_token", first + TOKENS - 1));
    }
}
