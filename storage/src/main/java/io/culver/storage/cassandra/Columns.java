package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads columns. Fails with {@code CORRUPTION} if a required value is null. */
public final class Columns {
    private Columns() {}

    public static UUID uuid(Row row, String column) {
        return present(row.getUuid(column));
    }

    public static String text(Row row, String column) {
        return present(row.getString(column));
    }

    /** A list, which is empty if the column is null. */
    public static List<String> texts(Row row, String column) {
        return Objects.requireNonNullElse(row.getList(column, String.class), List.of());
    }

    public static Instant instant(Row row, String column) {
        return present(row.getInstant(column));
    }

    public static ByteBuffer bytes(Row row, String column) {
        return present(row.getByteBuffer(column));
    }

    public static Octets octets(Row row, String column) {
        return Octets.copyOf(bytes(row, column));
    }

    private static <T> T present(@Nullable T value) {
        if (value == null) {
            throw new MailException(MailError.CORRUPTION, "A stored row is incomplete");
        }
        return value;
    }
}
