package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.EquivalentNames;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountDirectory.Outcome;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names with and without the default domain, and in both spellings of a domain. */
class EquivalentNamesTest extends AccountDirectoryContract {
    private final AccountDirectory all = MemoryStore.open().accounts().directory();
    private final AccountDirectory directory =
            new EquivalentNames(all, new NameForms("Example.org"));

    @Override
    protected AccountDirectory directory() {
        return directory;
    }

    private static DirectoryEntry entry(String name) {
        return new DirectoryEntry(
                new LoginName(name), new AccountId(UUID.randomUUID()), new PasswordHash("$x$"));
    }

    @ParameterizedTest
    @CsvSource({
        "alice@example.org, alice, true",
        "alice, alice@EXAMPLE.org, true",
        "alice@example.com, alice, false",
        "alice, alice@example.com, false",
        "alice@example.org, @example.org, false",
        "alice@example.org, bob, false"
    })
    void findsEitherForm(String name, String written, boolean isFound) {
        DirectoryEntry entry = entry(name);
        assertTrue(directory.add(entry));
        Optional<DirectoryEntry> expected = isFound ? Optional.of(entry) : Optional.empty();
        assertEquals(expected, directory.find(new LoginName(written)));
        assertEquals(expected, directory.findQuickly(new LoginName(written)));
        assertEquals(!isFound, directory.add(entry(written)));
    }

    /** Accounts with either name may exist from the time before a default domain was set. */
    @Test
    void prefersTheNameAsItIsWritten() {
        DirectoryEntry shorter = entry("alice");
        DirectoryEntry longer = entry("alice@example.org");
        assertTrue(all.add(shorter));
        assertTrue(all.add(longer));

        assertEquals(Optional.of(shorter), directory.find(shorter.login()));
        assertEquals(Optional.of(longer), directory.find(longer.login()));
        DirectoryEntry disabled = shorter.withDisabled(true);
        assertEquals(Outcome.DONE, directory.replace(shorter, disabled));
        assertEquals(Optional.of(disabled), directory.find(shorter.login()));
    }

    @Test
    void takesAnAccountIntoTheDomain() {
        DirectoryEntry alice = entry("alice");
        DirectoryEntry bob = entry("bob@example.org");
        assertTrue(directory.add(alice));
        assertTrue(directory.add(bob));
        DirectoryEntry moved = alice.with(new LoginName("alice@example.org"), Set.of());
        assertEquals(Outcome.DONE, directory.replace(alice, moved));
        assertEquals(Optional.of(moved), directory.find(alice.login()));
        assertEquals(
                Outcome.TAKEN,
                directory.replace(moved, moved.with(moved.login(), Set.of(new LoginName("bob")))));
        assertFalse(directory.add(entry("bob")));
    }

    @ParameterizedTest
    @CsvSource({
        "'', ada@bücher.example, ada@xn--bcher-kva.example, true",
        "'', ada@xn--bcher-kva.example, ada@BÜCHER.example, true",
        "'', ada@bücher.xn--p1ai, ada@bücher.xn--p1ai, true",
        "'', ada@bücher.рф, ada@bücher.xn--p1ai, true",
        "'', ada@faß.de, ada@xn--fa-hia.de, true",
        "'', ada@faß.de, ada@fass.de, false",
        "'', ada@fass.de, ada@faß.de, false",
        "'', bücher@example.org, xn--bcher-kva@example.org, false",
        "bücher.example, ada, ada@xn--bcher-kva.example, true",
        "bücher.example, ada@xn--bcher-kva.example, ada, true",
        "xn--bcher-kva.example, ada, ada@bücher.example, true",
        "xn--bcher-kva.example, ada@bücher.example, ada, true"
    })
    void findsEitherSpelling(String domain, String name, String written, boolean isFound) {
        var spelled = new EquivalentNames(all, new NameForms(domain));
        DirectoryEntry entry = entry(name);
        assertTrue(spelled.add(entry));

        assertEquals(Optional.of(entry).filter(_ -> isFound), spelled.find(new LoginName(written)));
        assertEquals(!isFound, spelled.add(entry(written)));
    }

    /** Earlier versions took the two spellings for two domains. */
    @Test
    void keepsAccountsInBothSpellingsApart() {
        DirectoryEntry unicode = entry("ada@bücher.example");
        DirectoryEntry ascii = entry("ada@xn--bcher-kva.example");
        assertTrue(all.add(unicode));
        assertTrue(all.add(ascii));
        DirectoryEntry next = ascii.with(ascii.login(), Set.of(new LoginName("king")));

        assertEquals(Outcome.DONE, directory.replace(ascii, next));
        assertEquals(Optional.of(unicode), directory.findQuickly(unicode.login()));
        assertEquals(Optional.of(next), directory.findQuickly(ascii.login()));
    }

    /** As nodes of earlier versions do, which may run at the same time. */
    @Test
    void prefersTheShortNameToAnotherSpelling() {
        DirectoryEntry shorter = entry("ada");
        assertTrue(all.add(shorter));
        assertTrue(all.add(entry("ada@xn--bcher-kva.example")));
        var spelled = new EquivalentNames(all, new NameForms("bücher.example"));

        assertEquals(Optional.of(shorter), spelled.find(new LoginName("ada@bücher.example")));
    }
}
