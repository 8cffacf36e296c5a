package io.culver.accounts.store;

import io.culver.model.Octets;
import io.culver.storage.catalogue.SectionName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A sorted set of names, spread over sections of the registry.
 *
 * @param sections their number, which must never change
 */
public record NameList(Registry registry, IntFunction<SectionName> sectionAt, int sections) {
    /** The order of the names. */
    public static final Comparator<String> ORDER = Registry.ORDER;

    private static final Octets NO_VALUE = Octets.wrap(new byte[] {1});
    private static final int PAGE = 200;

    public void add(String name) {
        Registry.Row row = row(name);
        if (registry.find(row.section(), name).isEmpty()) {
            registry.add(row);
        }
    }

    public boolean contains(String name) {
        return registry.find(row(name).section(), name).isPresent();
    }

    public void delete(String name) {
        registry.delete(row(name));
    }

    private Registry.Row row(String name) {
        return new Registry.Row(section(Math.floorMod(name.hashCode(), sections)), name, NO_VALUE);
    }

    private String section(int number) {
        return sectionAt.apply(number).text();
    }

    /** The names after this one. Reads as they are needed. */
    public Stream<String> after(String name) {
        return merged(List.of(this), name);
    }

    /**
     * The names that begin with these letters and are longer, in no order: up to {@code limit} of
     * each section. This also works where names are hidden.
     */
    public Stream<String> beginningWith(String letters, int limit) {
        return IntStream.range(0, sections)
                .boxed()
                .flatMap(it -> registry.list(section(it), letters, limit).stream())
                .map(Registry.Row::name)
                .filter(it -> it.startsWith(letters));
    }

    /** As {@link #after}, for several lists. */
    public static Stream<String> merged(List<NameList> lists, String after) {
        Queue<Cursor> cursors = new PriorityQueue<>(Comparator.comparing(Cursor::name, ORDER));
        for (NameList list : lists) {
            for (int number = 0; number < list.sections; number++) {
                Cursor.after(list.registry, list.section(number), after).ifPresent(cursors::add);
            }
        }
        return Stream.iterate(
                        cursors,
                        it -> !it.isEmpty(),
                        it -> {
                            it.remove().next().ifPresent(it::add);
                            return it;
                        })
                .map(it -> it.element().name());
    }

    private record Cursor(Registry registry, List<Registry.Row> page, int index) {
        static Optional<Cursor> after(Registry registry, String section, String name) {
            return Optional.of(registry.list(section, name, PAGE))
                    .filter(it -> !it.isEmpty())
                    .map(it -> new Cursor(registry, it, 0));
        }

        String name() {
            return page.get(index).name();
        }

        Optional<Cursor> next() {
            if (index + 1 < page.size()) {
                return Optional.of(new Cursor(registry, page, index + 1));
            }
            return page.size() < PAGE
                    ? Optional.empty()
                    : after(registry, page.getLast().section(), name());
        }
    }
}
