package io.culver.node.frame.api;

import io.culver.accounts.store.DirectorySlice;
import io.culver.storage.catalogue.Section;
import io.culver.storage.catalogue.SectionName;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A table whose rows come and go, in 1,024 sections. Version 0.3 has all rows in one section, which
 * is still read, and keeps the rows that it has.
 *
 * @param tables opens a section
 */
public record SlicedTable<T extends Record>(
        Section sliced, Section earlier, Function<SectionName, Table<T>> tables) {
    public Table<T> slice(DirectorySlice slice) {
        return tables.apply(sliced.at(slice.index()));
    }

    /** The section of version 0.3. */
    public Table<T> unsliced() {
        return tables.apply(earlier.at());
    }

    /** The section in which a new row with this name is. */
    public Table<T> sliceOf(String name) {
        return slice(new DirectorySlice(Math.floorMod(name.hashCode(), DirectorySlice.COUNT)));
    }

    /** If both sections have the row, that of version 0.3 is newer. */
    public Optional<T> find(String name) {
        return unsliced().find(name).or(() -> sliceOf(name).find(name));
    }

    /** Whether there is such a row, and it is not damaged. */
    public boolean has(String name) {
        return findIfSound(name).isPresent();
    }

    public Optional<T> findIfSound(String name) {
        return unsliced().findIfSound(name).or(() -> sliceOf(name).findIfSound(name));
    }

    /** As {@link Table#inspect}. */
    public Optional<Table.Scanned<T>> inspect(String name) {
        return unsliced().inspect(name).or(() -> sliceOf(name).inspect(name));
    }

    public void put(String name, T value) {
        boolean isSliced = unsliced().find(name).isEmpty();
        (isSliced ? sliceOf(name) : unsliced()).update(name, _ -> Optional.of(value));
    }

    public void delete(String name) {
        sliceOf(name).delete(name);
        unsliced().delete(name);
    }

    public Stream<Table<T>> tablesOfAll() {
        return Stream.concat(DirectorySlice.ALL.stream().map(this::slice), Stream.of(unsliced()));
    }

    /** All rows, by a read of each section. */
    public Stream<Map.Entry<String, T>> stream() {
        return tablesOfAll().flatMap(Table::stream);
    }
}
