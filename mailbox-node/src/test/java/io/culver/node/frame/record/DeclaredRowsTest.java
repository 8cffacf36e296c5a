package io.culver.node.frame.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.NodeCatalogue;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Section;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeclaredRowsTest {
    private static final AccountId ADA = new AccountId(new UUID(1, 1));

    /** Shares each section with Ada that is divided by the first or last digits of the id. */
    private static final AccountId BOB = new AccountId(new UUID(2, 1));

    /** A year of undelivered mail. */
    private static final int DAYS = 367;

    private final Registry registry = MemoryAccountStore.open().registry();
    private final DeclaredRows rows = new DeclaredRows(registry, NodeCatalogue.ALL);

    /** Its value is no JSON, so the row counts as damaged. */
    private static Registry.Row row(String section, Object name) {
        return new Registry.Row(section, name.toString(), Octets.wrap(new byte[] {'{'}));
    }

    private void fill(AccountId account) {
        for (Section section : rows.sections(_ -> true)) {
            String name = section.of(account).text();
            if (section.isOfOneAccount()) {
                IntStream.range(0, DAYS).forEach(day -> assertTrue(registry.add(row(name, day))));
            } else {
                assertTrue(registry.add(row(name, account)));
            }
        }
    }

    private Set<Registry.Row> all() {
        Set<Registry.Row> all = new HashSet<>();
        DirectorySlice.ALL.forEach(slice -> registry.forEach(slice, slice, all::add));
        return all;
    }

    @Test
    void erasesAllRowsOfOneAccountEvenIfTheyAreDamaged() {
        fill(BOB);
        Set<Registry.Row> expected = all();
        expected.add(row("site-used-000", ADA)); // keeps a rescue from bringing Ada back
        expected.add(row("administrator-account", ADA)); // its topic deletes it
        expected.add(row("hold-000", ADA)); // only a release ends these
        expected.add(row("lingering-hold-000", ADA));
        expected.add(row("data-key-000", ADA)); // only the retirement of its master key deletes it
        expected.add(row("intents/1", ADA)); // the erasure itself runs under it
        fill(ADA);

        rows.erase(ADA, Erasure.WITH_MAIL);
        assertTrue(all().contains(row("restored-000", ADA)), "its log still needs the mark");
        rows.erase(ADA, Erasure.WITH_LOG);

        assertEquals(expected, all());
    }

    @Test
    void aPackCannotWriteWhatIsNotItsOwn() {
        for (Registry.Row foreign :
                List.of(
                        row("person-000", BOB),
                        row("person-fff", ADA),
                        row("undelivered-to " + BOB, 1))) {
            assertEquals(
                    MailError.INVALID,
                    assertThrows(MailException.class, () -> rows.accept(ADA, foreign)).error());
        }
        assertFalse(rows.accept(ADA, row("administrator-account", ADA)));
        assertFalse(rows.accept(ADA, row("of-a-later-version", ADA)));
        assertTrue(rows.accept(ADA, row("person-000", ADA)));

        assertEquals(Set.of(row("person-000", ADA)), all());
    }
}
