package io.culver.node.frame.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

public class TableTest {
    public record Token(String holder, boolean readOnly, long number) {}

    public record Later(String other) {}

    private static final Token TOKEN = new Token("zoë", true, 17);

    private final Registry registry = MemoryAccountStore.open().registry();
    private final Table<Token> table = new Table<>(registry, CoreSections.STORE.at(), Token.class);

    private Registry.Row row(String name) {
        return registry.find("store", name).orElseThrow();
    }

    @Test
    void putAddsOrReplacesARowButNoDamagedOne() {
        table.put("a", new Token("ada", false, 1));
        table.put("a", TOKEN);
        assertEquals(Optional.of(TOKEN), table.find("a"));

        assertTrue(registry.add(new Registry.Row("store", "b", row("a").value())));
        assertEquals(
                MailError.CORRUPTION,
                assertThrows(MailException.class, () -> table.put("b", TOKEN)).error());

        table.putOrDelete("a", Optional.empty());
        assertEquals(Optional.empty(), table.find("a"));
    }

    @Test
    void noFlippedBitChangesWhatIsRead() {
        assertTrue(table.add("a", TOKEN));
        Octets sound = row("a").value();
        int noticed = 0;
        for (int bit = 0; bit < sound.size() * Byte.SIZE; bit++) {
            byte[] octets = sound.toArray();
            octets[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertTrue(registry.replace(row("a"), Octets.wrap(octets)));
            try {
                assertEquals(Optional.of(TOKEN), table.find("a"), "bit " + bit);
            } catch (MailException e) {
                assertEquals(MailError.CORRUPTION, e.error());
                noticed++;
            }
        }
        assertTrue(noticed >= (sound.size() - "crc32c".length()) * Byte.SIZE);
    }

    @Test
    void aRowInTheWrongPlaceIsLeftOutOfListsAndCanBeDeleted() {
        Stream.of("a", "c", "d").forEach(it -> assertTrue(table.add(it, TOKEN)));
        assertTrue(registry.add(new Registry.Row("store", "b", row("a").value())));

        assertEquals(
                MailError.CORRUPTION,
                assertThrows(MailException.class, () -> table.find("b")).error());
        assertEquals(List.of(Map.entry("a", TOKEN), Map.entry("c", TOKEN)), table.list("", 2));
        assertFalse(table.deleteIfDamaged("a"));
        table.delete("b");
        assertEquals(Optional.empty(), table.find("b"));
    }

    @Test
    void aRowOfALaterVersionIsNotDamaged() {
        assertTrue(
                new Table<>(registry, CoreSections.STORE.at(), Later.class)
                        .add("a", new Later("x")));

        assertTrue(
                assertThrows(MailException.class, () -> table.deleteIfDamaged("a"))
                        .has(Cause.NEWER_FORMAT));
    }
}
