package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.type.DataTypes;
import java.util.Optional;

/** Divides a table into slices by equal ranges of the tokens of {@code Murmur3Partitioner}. */
public final class TokenRanges {

    private TokenRanges() {}

    /**
     * The statement that reads the slices from {@code first} to {@code last}. With other
     * partitioners, the first slice has all rows and the others have no statement.
     *
     * @param bits of the number of a slice
     * @param range reads the tokens from {@code first_token} to {@code last_token}, inclusive
     * @param all reads the whole table
     */
    public static Optional<BoundStatement> select(
            int first, int last, int bits, PreparedStatement range, PreparedStatement all) {
        if (!range.getVariableDefinitions().get("first_token").getType().equals(DataTypes.BIGINT)) {
            return first == 0 ? Optional.of(all.bind()) : Optional.empty();
        }
        long tokens = 1L << (Long.SIZE - bits);
        return Optional.of(
                range.bind()
                        .setLong("first_token", Long.MIN_VALUE + first * tokens)
                        .setLong("last_token", Long.MIN_VALUE + (last + 1) * tokens - 1));
    }
}
