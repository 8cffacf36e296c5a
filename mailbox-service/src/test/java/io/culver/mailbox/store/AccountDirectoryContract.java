package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountDirectory.Outcome;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract of {@link AccountDirectory}. */
public abstract class AccountDirectoryContract {
    private static final PasswordHash HASH =
            new PasswordHash("$argon2id$v=19$m=1,t=1,p=1$c2FsdA$aA");
    private static final PasswordHash NEW_HASH =
            new PasswordHash("$argon2id$v=19$m=1,t=1,p=1$c2FsdA$bB");

    private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");

    /** The directory under test, which may contain names of other tests. */
    protected abstract AccountDirectory directory();

    /** Finds an account in both ways. */
    private Optional<DirectoryEntry> find(LoginName name) {
        Optional<DirectoryEntry> found = directory().find(name);
        assertEquals(found, directory().findQuickly(name));
        return found;
    }

    @Test
    void findsWhatWasAdded() {
        DirectoryEntry entry = newEntry();
        assertTrue(directory().add(entry));
        assertEquals(Optional.of(entry), find(entry.login()));
    }

    @Test
    void pagesHaveEachAccountOnceAlsoIfItIsRenamed() {
        List<DirectoryEntry> entries =
                Stream.generate(AccountDirectoryContract::newEntry).limit(12).toList();
        entries.forEach(directory()::add);
        DirectoryEntry gone = newEntry();
        directory().add(gone);
        directory().delete(gone.login(), TIME);
        List<AccountId> listed = new ArrayList<>();
        Optional<LoginName> after = Optional.empty();
        do {
            AccountDirectory.Page page = directory().page(after, 5);
            assertTrue(page.entries().size() <= 5);
            for (AccountDirectory.Page.Entry it : page.entries()) {
                listed.add(it.entry().account());
                if (entries.contains(it.entry())) {
                    assertEquals(
                            Outcome.DONE,
                            directory().replace(it.entry(), it.entry().with(newLogin(), Set.of())));
                }
            }
            after = page.next();
        } while (after.isPresent());
        entries.forEach(it -> assertEquals(1, Collections.frequency(listed, it.account())));
        assertFalse(listed.contains(gone.account()));
    }

    @Test
    void doesNotFindUnknownNames() {
        assertEquals(Optional.empty(), find(newLogin()));
    }

    @Test
    void refusesExistingNames() {
        DirectoryEntry entry = newEntry();
        assertTrue(directory().add(entry));
        assertFalse(
                directory()
                        .add(
                                new DirectoryEntry(
                                        entry.login(),
                                        new AccountId(UUID.randomUUID()),
                                        NEW_HASH)));
        assertEquals(Optional.of(entry), find(entry.login()));
    }

    @Test
    void replacesOnlyAnUnchangedEntry() {
        DirectoryEntry entry = newEntry();
        assertEquals(Outcome.CHANGED, directory().replace(entry, entry.with(NEW_HASH)));
        assertEquals(Optional.empty(), find(entry.login()));

        directory().add(entry);
        assertEquals(Outcome.DONE, directory().replace(entry, entry.with(NEW_HASH)));
        assertEquals(Outcome.CHANGED, directory().replace(entry, entry.withDisabled(true)));
        assertEquals(Optional.of(entry.with(NEW_HASH)), find(entry.login()));

        var other = new DirectoryEntry(entry.login(), newEntry().account(), NEW_HASH);
        assertEquals(Outcome.CHANGED, directory().replace(other, other.with(HASH)));
        assertEquals(Optional.of(entry.with(NEW_HASH)), find(entry.login()));
    }

    @Test
    void disablesAndEnables() {
        DirectoryEntry entry = newEntry();
        directory().add(entry);
        DirectoryEntry disabled = entry.withDisabled(true);
        assertEquals(Outcome.DONE, directory().replace(entry, disabled));
        assertEquals(Optional.of(disabled), find(entry.login()));
        assertEquals(Outcome.DONE, directory().replace(disabled, entry));
        assertEquals(Optional.of(entry), find(entry.login()));
    }

    @Test
    void findsAccountsByTheirAliases() {
        LoginName first = newLogin();
        LoginName second = newLogin();
        DirectoryEntry entry = newEntry();
        DirectoryEntry named = entry.with(entry.login(), Set.of(first, second));
        assertTrue(directory().add(named));
        assertHas(named);

        DirectoryEntry fewer = entry.with(entry.login(), Set.of(second));
        assertEquals(Outcome.DONE, directory().replace(named, fewer));
        assertHas(fewer);
        assertEquals(Optional.empty(), find(first));
    }

    /** The account is found by each of its names, and visited once. */
    private void assertHas(DirectoryEntry entry) {
        for (LoginName name : entry.names()) {
            assertEquals(Optional.of(entry), find(name));
        }
        List<DirectoryEntry> visited = new ArrayList<>();
        directory().forEach(visited::add);
        assertEquals(
                List.of(entry),
                visited.stream().filter(it -> it.account().equals(entry.account())).toList());
    }

    @Test
    void refusesNamesOfOthers() {
        LoginName alias = newLogin();
        DirectoryEntry first = newEntry();
        DirectoryEntry other = newEntry().with(newLogin(), Set.of(alias));
        directory().add(first);
        directory().add(other);

        for (LoginName taken : other.names()) {
            assertFalse(directory().add(new DirectoryEntry(taken, newEntry().account(), HASH)));
            assertFalse(directory().add(newEntry().with(newLogin(), Set.of(taken))));
            assertEquals(
                    Outcome.TAKEN,
                    directory().replace(first, first.with(first.login(), Set.of(taken))));
            assertEquals(Outcome.TAKEN, directory().replace(first, first.with(taken, Set.of())));
        }
        assertHas(first);
        assertHas(other);
    }

    @Test
    void renamesAccounts() {
        LoginName alias = newLogin();
        DirectoryEntry entry = newEntry().with(newLogin(), Set.of(alias));
        directory().add(entry);
        DirectoryEntry renamed = entry.with(newLogin(), Set.of(alias));
        assertEquals(Outcome.DONE, directory().replace(entry, renamed));
        assertHas(renamed);
        assertEquals(Optional.empty(), find(entry.login()));

        // The alias becomes the login name, and the other way round.
        DirectoryEntry swapped = renamed.with(alias, Set.of(renamed.login()));
        assertEquals(Outcome.DONE, directory().replace(renamed, swapped));
        assertHas(swapped);
        assertEquals(Outcome.DONE, directory().replace(swapped, entry));
        assertHas(entry);
    }

    /** Such as when a user who left is renamed, and a new one gets the address. */
    @Test
    void formerNamesCanBeReused() {
        DirectoryEntry entry = newEntry();
        directory().add(entry);
        DirectoryEntry renamed = entry.with(newLogin(), Set.of());
        directory().replace(entry, renamed);

        var next = new DirectoryEntry(entry.login(), newEntry().account(), NEW_HASH);
        assertTrue(directory().add(next));
        assertHas(next);
        assertHas(renamed);
        assertEquals(Outcome.TAKEN, directory().replace(renamed, entry));

        // Also as an alias, and once more after that account is gone.
        assertTrue(directory().delete(next.login(), TIME));
        DirectoryEntry third = newEntry().with(newLogin(), Set.of(entry.login()));
        assertTrue(directory().add(third));
        assertHas(third);
        assertTrue(directory().delete(third.login(), TIME));
        assertEquals(Outcome.DONE, directory().replace(renamed, entry));
        assertHas(entry);
    }

    @Test
    void concurrentChangesOfNamesSucceedOnce() throws Exception {
        LoginName wanted = newLogin();
        List<DirectoryEntry> entries = Stream.generate(() -> newEntry()).limit(4).toList();
        entries.forEach(directory()::add);
        List<Boolean> won =
                Racing.all(
                        5,
                        i -> {
                            if (i == 4) {
                                return directory()
                                        .add(
                                                new DirectoryEntry(
                                                        wanted, newEntry().account(), HASH));
                            }
                            DirectoryEntry entry = entries.get(i);
                            DirectoryEntry next =
                                    i % 2 == 0
                                            ? entry.with(wanted, Set.of())
                                            : entry.with(entry.login(), Set.of(wanted));
                            return directory().replace(entry, next) == Outcome.DONE;
                        });
        assertTrue(won.stream().filter(it -> it).count() <= 1);
        List<DirectoryEntry> all = new ArrayList<>();
        directory().forEach(all::add);
        assertEquals(
                find(wanted).stream().toList(),
                all.stream().filter(it -> it.names().contains(wanted)).toList());
    }

    @Test
    void deletesOnce() {
        DirectoryEntry entry = newEntry();
        directory().add(entry);
        assertTrue(directory().delete(entry.login(), TIME));
        assertFalse(directory().delete(entry.login(), TIME));
        assertEquals(Optional.empty(), find(entry.login()));
    }

    @Test
    void recordsWholeEntriesOfDeletedAccounts() {
        LoginName alias = newLogin();
        DirectoryEntry entry = newEntry().with(newLogin(), Set.of(alias)).withDisabled(true);
        directory().add(entry);
        assertTrue(directory().delete(alias, TIME));
        assertEquals(1, visits(new Deletion(entry, TIME)));
        assertEquals(Optional.empty(), find(alias));
        assertTrue(directory().add(entry));
        directory().forgetDeletion(entry.account());
        assertHas(entry);
    }

    @Test
    void deletedNamesCanBeReused() {
        DirectoryEntry entry = newEntry();
        directory().add(entry);
        directory().delete(entry.login(), TIME);
        DirectoryEntry next =
                new DirectoryEntry(entry.login(), new AccountId(UUID.randomUUID()), NEW_HASH);
        assertTrue(directory().add(next));
        assertEquals(Optional.of(next), find(entry.login()));
    }

    @Test
    void namesBeyondAsciiAreKept() {
        DirectoryEntry entry =
                new DirectoryEntry(
                        new LoginName("jürgen.小林-" + UUID.randomUUID() + "@例え.jp"),
                        new AccountId(UUID.randomUUID()),
                        HASH);
        assertTrue(directory().add(entry));
        assertEquals(Optional.of(entry), find(entry.login()));
    }

    @Test
    void concurrentAddsSucceedOnce() throws Exception {
        LoginName login = newLogin();
        List<Boolean> won =
                Racing.all(
                        5,
                        _ ->
                                directory()
                                        .add(
                                                new DirectoryEntry(
                                                        login,
                                                        new AccountId(UUID.randomUUID()),
                                                        HASH)));
        assertEquals(1, won.stream().filter(added -> added).count());
    }

    @Test
    void visitsEveryEntryOnce() {
        Set<DirectoryEntry> added = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            DirectoryEntry entry = newEntry();
            directory().add(entry);
            added.add(entry);
        }
        Map<DirectoryEntry, Integer> visits = new HashMap<>();
        directory().forEach(entry -> visits.merge(entry, 1, Integer::sum));
        added.forEach(entry -> assertEquals(1, visits.get(entry)));
    }

    @Test
    void hasEachAccountAndEachDeletionInOneSlice() {
        List<DirectoryEntry> entries = new ArrayList<>();
        List<Deletion> deletions = new ArrayList<>();
        for (String first : List.of("!", "a", "b", "z", "é", "\uD840\uDC00")) {
            var login = new LoginName(first + newLogin().value());
            entries.add(new DirectoryEntry(login, new AccountId(UUID.randomUUID()), HASH));
            directory().add(entries.getLast());
        }
        for (long high : new long[] {0, 1L << 56, Long.MIN_VALUE, -1}) {
            var account =
                    new AccountId(new UUID(high, UUID.randomUUID().getLeastSignificantBits()));
            var entry = new DirectoryEntry(newLogin(), account, HASH);
            directory().add(entry);
            directory().delete(entry.login(), TIME);
            deletions.add(new Deletion(entry, TIME));
        }
        List<Object> inRanges = new ArrayList<>();
        for (List<DirectorySlice> some :
                DirectorySlice.ALL.stream().gather(Gatherers.windowFixed(300)).toList()) {
            directory().forEach(some.getFirst(), some.getLast(), inRanges::add);
            directory().forEachDeletion(some.getFirst(), some.getLast(), inRanges::add);
        }
        entries.forEach(it -> assertEquals(1, Collections.frequency(inRanges, it)));
        deletions.forEach(it -> assertEquals(1, Collections.frequency(inRanges, it)));

        List<Object> visited = new ArrayList<>();
        Set<DirectorySlice> used = new HashSet<>();
        for (DirectorySlice slice : DirectorySlice.ALL) {
            directory()
                    .forEach(
                            slice,
                            slice,
                            it -> {
                                visited.add(it);
                                if (entries.contains(it)) {
                                    used.add(slice);
                                }
                            });
            directory().forEachDeletion(slice, slice, visited::add);
        }
        entries.forEach(it -> assertEquals(1, Collections.frequency(visited, it)));
        deletions.forEach(it -> assertEquals(1, Collections.frequency(visited, it)));
        assertTrue(used.size() > 1);
    }

    @Test
    void keepsTheRecordOfADeletionUntilItIsDeleted() {
        List<Deletion> deletions = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            DirectoryEntry entry = newEntry();
            directory().add(entry);
            assertTrue(directory().delete(entry.login(), TIME.plusMillis(i)));
            deletions.add(new Deletion(entry, TIME.plusMillis(i)));
        }
        deletions.forEach(it -> assertEquals(1, visits(it)));

        Deletion forgotten = deletions.removeFirst();
        directory().forgetDeletion(forgotten.entry().account());
        directory().forgetDeletion(forgotten.entry().account());
        assertEquals(0, visits(forgotten));
        deletions.forEach(it -> assertEquals(1, visits(it)));
    }

    @Test
    void recordsADeletionWhoseNameIsTaken() {
        DirectoryEntry holder = newEntry();
        assertTrue(directory().add(holder));
        var first = new Deletion(newEntry().with(holder.login(), Set.of(newLogin())), TIME);
        for (Deletion it :
                List.of(
                        first,
                        new Deletion(
                                first.entry().with(holder.login(), Set.of()),
                                TIME.plusMillis(1)))) {
            directory().putDeletion(it);
            assertEquals(Optional.of(it), directory().findDeletion(it.entry().account()));
        }
        assertHas(holder);
        assertEquals(Optional.empty(), directory().findDeletion(holder.account()));
    }

    private int visits(Deletion deletion) {
        var visits = new AtomicInteger();
        directory().forEachDeletion(it -> visits.addAndGet(it.equals(deletion) ? 1 : 0));
        return visits.get();
    }

    private static DirectoryEntry newEntry() {
        return new DirectoryEntry(newLogin(), new AccountId(UUID.randomUUID()), HASH);
    }

    private static LoginName newLogin() {
        return new LoginName(UUID.randomUUID() + "@example.org");
    }
}
