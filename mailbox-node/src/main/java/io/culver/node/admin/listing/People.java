package io.culver.node.admin.listing;

import io.culver.accounts.hosting.DirectoryWatcher;
import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.NameList;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Normalization;
import io.culver.node.frame.api.Table;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The names of the people who have accounts, and an index of their words: one for each domain, and
 * one for all. The index may have more than is true, so the rows decide.
 */
public record People(Registry registry, HostedDomains domains) implements DirectoryWatcher {
    private static final Logger log = LoggerFactory.getLogger(People.class);

    /**
     * Letters by which the index of all domains is divided, and so the shortest word that is found.
     */
    private static final int INITIALS = 2;

    /** Of one name. */
    private static final int WORDS = 6;

    private static final int SECTIONS = 8;

    /** A section's share of the candidates, with room for chance. */
    private static final int SCANNED_IN_SECTION = ListingLimits.SCANNED / SECTIONS * 3 / 2;

    public record Person(String name) {}

    /** As {@link #nameIn}. */
    public Optional<String> nameOf(AccountId account) {
        return nameIn(registry, account);
    }

    /** Absent also while the account's data key is missing, so that lists and deletions go on. */
    public static Optional<String> nameIn(Registry registry, AccountId account) {
        return Cause.MISSING_KEY.otherwise(() -> storedName(registry, account), Optional.empty());
    }

    private static Optional<String> storedName(Registry registry, AccountId account) {
        return table(registry, account).findIfSound(account.toString()).map(Person::name);
    }

    /** Adds what the index lacks. Reads all accounts, and calls its argument between them. */
    void listAll(Runnable between) {
        for (DirectorySlice slice : DirectorySlice.ALL) {
            List<DirectoryEntry> entries = new ArrayList<>();
            domains.directory().forEach(slice, slice, entries::add);
            for (DirectoryEntry entry : entries) {
                between.run();
                index(entry, words(nameOf(entry.account())), NameList::add);
            }
        }
    }

    void setName(DirectoryEntry entry, Optional<String> name) {
        Optional<String> before = storedName(registry, entry.account());
        index(entry, words(name), NameList::add);
        table(entry.account()).deleteIfDamaged(entry.account().toString());
        table(entry.account()).putOrDelete(entry.account().toString(), name.map(Person::new));
        index(
                entry,
                words(before).stream().filter(it -> !words(name).contains(it)).toList(),
                NameList::delete);
    }

    /** Removes what an interrupted deletion has left in the index. */
    void unlist(DirectoryEntry deleted) {
        AccountId account = deleted.account();
        Optional<String> name = nameOf(account);
        index(deleted, words(name), NameList::delete);
        String section = ListingSections.PERSON.of(account).text();
        if (name.isEmpty()
                && Registry.findToDelete(registry, section, account.toString()).isPresent()) {
            unlistByScan(account);
        }
    }

    /** For a name that is damaged, or whose key is lost. Reads the whole registry. */
    private void unlistByScan(AccountId account) {
        List<Registry.Row> own = new ArrayList<>();
        Consumer<Registry.Row> noteOwn =
                row -> {
                    if (row.name().endsWith(" " + account) && isOfIndex(row)) {
                        own.add(row);
                    }
                };
        registry.forEach(DirectorySlice.ALL.getFirst(), DirectorySlice.ALL.getLast(), noteOwn);
        own.forEach(registry::delete);
    }

    private static boolean isOfIndex(Registry.Row row) {
        return ListingSections.PEOPLE.has(row.section())
                || ListingSections.PEOPLE_OF.has(row.section());
    }

    @Override
    public Consumer<Boolean> changing(
            Optional<DirectoryEntry> before, Optional<DirectoryEntry> after) {
        if (before.map(DirectoryEntry::login).equals(after.map(DirectoryEntry::login))) {
            return _ -> {};
        }
        // Without its key, an account can lose its login name, but the index could not follow it to
        // another one.
        List<String> words =
                words(
                        after.isPresent()
                                ? storedName(registry, after.get().account())
                                : nameOf(before.orElseThrow().account()));
        after.ifPresent(it -> index(it, words, NameList::add));
        return isMade -> {
            try {
                before.filter(_ -> isMade).ifPresent(it -> index(it, words, NameList::delete));
            } catch (MailException failure) {
                log.atDebug()
                        .setCause(failure)
                        .log("Index of people keeps a former name; searches skip it");
            }
        };
    }

    private void index(
            DirectoryEntry entry, List<String> words, BiConsumer<NameList, String> change) {
        for (String word : words) {
            String key = word + " " + entry.login() + " " + entry.account();
            change.accept(ofAll(word), key);
            domains.domainOf(entry.login()).ifPresent(it -> change.accept(of(it), key));
        }
    }

    /**
     * Accounts whose person has a word that begins with each word of the text. Reads a bounded
     * number.
     *
     * @param within empty for all domains
     */
    List<DirectoryEntry> find(String text, List<DomainName> within) {
        List<String> wanted = words(Optional.of(text));
        if (wanted.isEmpty() || text.contains("@")) {
            return List.of();
        }
        List<List<String>> found =
                wanted.stream().map(word -> keysBeginningWith(word, within)).toList();
        // The rarest word has the fewest candidates.
        List<String> keys = found.stream().min(Comparator.comparingInt(List::size)).orElseThrow();
        return keys.stream()
                .map(it -> it.split(" ", -1))
                .filter(it -> matches(new AccountId(UUID.fromString(it[2])), wanted, found))
                .flatMap(it ->
                        domains
                                .directory()
                                .findQuickly(new LoginName(it[1]))
                                .filter(entry -> entry.account().toString().equals(it[2]))
                                .stream())
                .distinct()
                .limit(ListingLimits.PEOPLE)
                .toList();
    }

    private List<String> keysBeginningWith(String word, List<DomainName> within) {
        List<NameList> indexes =
                within.isEmpty()
                        ? List.of(ofAll(word))
                        : within.stream()
                                .limit(ListingLimits.GUESSED_DOMAINS)
                                .map(this::of)
                                .toList();
        return indexes.stream()
                .flatMap(it -> it.beginningWith(word, SCANNED_IN_SECTION))
                .sorted(NameList.ORDER)
                .limit(ListingLimits.SCANNED)
                .toList();
    }

    /** While an account's data key is missing, the index decides. */
    private boolean matches(AccountId account, List<String> wanted, List<List<String>> found) {
        Predicate<String> isOwn = it -> it.endsWith(" " + account);
        Supplier<Optional<Boolean>> byName =
                () -> Optional.of(matches(storedName(registry, account), wanted));
        return Cause.MISSING_KEY
                .otherwise(byName, Optional.empty())
                .orElseGet(() -> found.stream().allMatch(keys -> keys.stream().anyMatch(isOwn)));
    }

    private static boolean matches(Optional<String> name, List<String> wanted) {
        List<String> own = words(name);
        return wanted.stream().allMatch(word -> own.stream().anyMatch(it -> it.startsWith(word)));
    }

    /** In lower case, and without accents. */
    private static List<String> words(Optional<String> name) {
        return Stream.of(
                        Normalization.of(name.orElse(""), Normalizer.Form.NFKD)
                                .toLowerCase(Locale.ROOT)
                                .replaceAll("\\p{M}", "")
                                .split("[^\\p{L}\\p{N}]+", -1))
                .filter(it -> it.codePointCount(0, it.length()) >= INITIALS)
                .distinct()
                .limit(WORDS)
                .toList();
    }

    private NameList ofAll(String word) {
        String letters = word.substring(0, word.offsetByCodePoints(0, INITIALS));
        return new NameList(registry, part -> ListingSections.PEOPLE.at(letters, part), SECTIONS);
    }

    private NameList of(DomainName domain) {
        return new NameList(registry, part -> ListingSections.PEOPLE_OF.at(domain, part), SECTIONS);
    }

    private Table<Person> table(AccountId account) {
        return table(registry, account);
    }

    private static Table<Person> table(Registry registry, AccountId account) {
        return new Table<>(registry, ListingSections.PERSON.of(account), Person.class);
    }
}
