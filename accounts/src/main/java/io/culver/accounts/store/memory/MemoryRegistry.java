package io.culver.accounts.store.memory;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The registry in memory. */
final class MemoryRegistry implements Registry {
    private static final Comparator<String> IN_UTF_8 =
            Comparator.comparing(
                    it -> it.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

    private final Map<String, NavigableMap<String, Row>> sections = new HashMap<>();

    @Override
    public Registry ownedBy(AccountId account) {
        return this;
    }

    @Override
    public synchronized Optional<Row> find(String section, String name) {
        return Optional.ofNullable(of(section).get(name));
    }

    @Override
    public synchronized List<Row> list(String section, String after, int limit) {
        return of(section).tailMap(after, false).values().stream().limit(limit).toList();
    }

    @Override
    public synchronized boolean add(Row row) {
        WritePermit.use();
        return of(row.section()).putIfAbsent(row.name(), row) == null;
    }

    @Override
    public synchronized boolean replace(Row expected, Octets next) {
        WritePermit.use();
        return of(expected.section()).replace(expected.name(), expected, expected.with(next));
    }

    @Override
    public synchronized boolean delete(Row expected) {
        WritePermit.use();
        return of(expected.section()).remove(expected.name(), expected);
    }

    private NavigableMap<String, Row> of(String section) {
        return sections.computeIfAbsent(section, _ -> new TreeMap<>(IN_UTF_8));
    }

    @Override
    public void forEach(DirectorySlice first, DirectorySlice last, Consumer<Row> visitor) {
        if (first.index() == 0) {
            all().forEach(visitor);
        }
    }

    private synchronized List<Row> all() {
        return sections.values().stream().flatMap(it -> it.values().stream()).toList();
    }
}
