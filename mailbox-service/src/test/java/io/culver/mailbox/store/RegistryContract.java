package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The contract of {@link Registry}. */
public abstract class RegistryContract {
    private final String section = UUID.randomUUID().toString();

    protected abstract Registry registry();

    @Test
    void listsOneSectionInTheOrderOfUtf8() {
        List<String> names = List.of("a", "a/b", "ab", "\uFB01", "\uD83D\uDCE7");
        names.reversed().forEach(it -> assertTrue(registry().add(row(it, 1))));
        assertTrue(registry().add(new Registry.Row(section + "/", "a", Octets.EMPTY)));

        assertEquals(names, names("", 10));
        assertEquals(names.subList(1, 3), names("a", 2));
        assertEquals(List.of(), names(names.getLast(), 2));
    }

    @Test
    void changesOnlyARowThatIsStillTheSame() {
        Registry.Row first = row("a", 1);
        Registry.Row largest = row("a", Registry.VALUE_OCTETS);
        assertFalse(registry().replace(first, largest.value()));
        assertTrue(registry().add(first));
        assertFalse(registry().add(largest));

        assertTrue(registry().replace(first, largest.value()));
        assertFalse(registry().replace(first, Octets.EMPTY));
        assertFalse(registry().delete(first));
        assertEquals(Optional.of(largest), registry().find(section, "a"));

        assertTrue(registry().delete(largest));
        assertEquals(Optional.empty(), registry().find(section, "a"));
        assertThrows(IllegalArgumentException.class, () -> row("a", Registry.VALUE_OCTETS + 1));
    }

    @Test
    void hasEachRowInOneSlice() {
        List<Registry.Row> all =
                IntStream.range(100, 400).mapToObj(it -> row("ä " + it, 1)).toList();
        all.forEach(it -> assertTrue(registry().add(it)));
        List<Registry.Row> visited = new ArrayList<>();
        DirectorySlice.ALL.forEach(it -> registry().forEach(it, it, visited::add));
        assertEquals(all, visited.stream().filter(it -> it.section().equals(section)).toList());

        visited.clear();
        for (List<DirectorySlice> some :
                DirectorySlice.ALL.stream().gather(Gatherers.windowFixed(300)).toList()) {
            registry().forEach(some.getFirst(), some.getLast(), visited::add);
        }
        assertEquals(all, visited.stream().filter(it -> it.section().equals(section)).toList());
    }

    private Registry.Row row(String name, int octets) {
        return new Registry.Row(section, name, Octets.wrap(new byte[octets]));
    }

    private List<String> names(String after, int limit) {
        return registry().list(section, after, limit).stream().map(Registry.Row::name).toList();
    }
}
