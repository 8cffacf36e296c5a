package io.culver.accounts.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Small records outside the logs of accounts, such as administrators, domains and tasks. Rows are
 * sorted by name within their section. Linearizable per row.
 *
 * <p>A section is one partition in Cassandra, and its writers compete. What can have more than
 * about 100,000 rows, or many writes a second, needs several sections.
 */
public interface Registry {
    /** The order of the names of rows. */
    Comparator<String> ORDER =
            Comparator.comparing(
                    it -> it.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

    /** The largest value. */
    int VALUE_OCTETS = 256 * 1024;

    /**
     * What is read in place of a value whose key is missing, in a section whose writers name the
     * {@linkplain #ownedBy owners}. The same holds for scans, and for lists of a section that
     * accounts share. So that row can be deleted, and the others can be listed.
     */
    Octets LOCKED = Octets.ofAscii("\0its key is missing");

    /**
     * A row with its key.
     *
     * @param section not empty, and without NUL
     */
    record Row(String section, String name, Octets value) {
        public Row {
            if (section.isEmpty() || section.indexOf(0) >= 0 || name.isEmpty()) {
                throw new IllegalArgumentException("invalid key of a row: " + section);
            }
            if (value.size() > VALUE_OCTETS) {
                throw new IllegalArgumentException("row is too large: " + value.size());
            }
        }

        /** This row with another value. */
        public Row with(Octets other) {
            return new Row(section, name, other);
        }
    }

    /**
     * The same rows. What is written through the result has this account's data, and is encrypted
     * with its key if the section leaves that choice to its writers.
     */
    Registry ownedBy(AccountId account);

    Optional<Row> find(String section, String name);

    /** As {@link #find}, but with {@link #LOCKED} for any value whose key is missing. */
    static Optional<Row> findToDelete(Registry registry, String section, String name) {
        return Cause.MISSING_KEY.otherwise(
                () -> registry.find(section, name), Optional.of(new Row(section, name, LOCKED)));
    }

    /** Adds the row, or replaces the one that was read. Returns false if that has changed since. */
    @CanIgnoreReturnValue
    static boolean put(Registry registry, Optional<Row> read, Row next) {
        return read.isPresent() ? registry.replace(read.get(), next.value()) : registry.add(next);
    }

    /** As {@link #put}, but deletes the row that was read if there is no next one. */
    static boolean swap(Registry registry, Optional<Row> read, Optional<Row> next) {
        return next.isPresent()
                ? put(registry, read, next.get())
                : registry.delete(read.orElseThrow());
    }

    /**
     * Up to {@code limit} rows, in the order of their names in UTF-8. A section with hidden names
     * may leave out those that do not begin with {@code after}.
     *
     * @param after the name before the first row; empty to begin with the first
     */
    List<Row> list(String section, String after, int limit);

    /** All rows of a section, which are read page by page as they are needed. */
    static Stream<Row> scan(Registry registry, String section, int pageSize) {
        UnaryOperator<List<Row>> next =
                page ->
                        page.size() < pageSize
                                ? List.of()
                                : registry.list(section, page.getLast().name(), pageSize);
        return Stream.iterate(registry.list(section, "", pageSize), page -> !page.isEmpty(), next)
                .flatMap(List::stream);
    }

    /** Adds a row. Returns false, and changes nothing, if one has this name. */
    @CanIgnoreReturnValue
    boolean add(Row row);

    /** Replaces the value of a row that is still the same. Returns false if it is not. */
    boolean replace(Row expected, Octets next);

    /** Deletes a row that is still the same. Returns false if it is not. */
    @CanIgnoreReturnValue
    boolean delete(Row expected);

    /**
     * Visits the rows of all sections in adjacent slices, which a store may read in one scan. The
     * store decides which slice has a row.
     */
    void forEach(DirectorySlice first, DirectorySlice last, Consumer<Row> visitor);
}
