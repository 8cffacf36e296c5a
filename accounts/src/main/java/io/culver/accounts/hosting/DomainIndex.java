package io.culver.accounts.hosting;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.runtime.Parallel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The login names of each domain in alphabetical order, also of domains that were not added. It is
 * built once, by the first caller that needs it, and kept from then on.
 *
 * <p>A name is written before its account gets it, and deleted afterwards. So the index may have
 * names that no account has, which readers skip. Thread-safe.
 */
public final class DomainIndex {
    private static final String SECTION = AccountSections.DOMAIN_INDEX.at().text();
    private static final String STATE = "state";

    /**
     * The state of a complete index. Otherwise it is the position in the directory, after a space.
     */
    private static final String COMPLETE = "complete";

    private static final Octets NO_VALUE = Octets.wrap(new byte[] {1});
    private static final Comparator<String> IN_UTF_8 =
            Comparator.comparing(
                    it -> it.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

    private final Registry registry;
    private final AccountDirectory directory;
    private final NameForms forms;
    private volatile boolean isKept;

    DomainIndex(Registry registry, AccountDirectory directory, NameForms forms) {
        this.registry = registry;
        this.directory = directory;
        this.forms = forms;
    }

    /** A name that an account has, had, or was about to get. */
    record Name(LoginName login, AccountId account) {
        static Name of(DirectoryEntry entry) {
            return new Name(entry.login(), entry.account());
        }

        /** With the account, so that one that loses the name cannot delete another one's row. */
        private String key() {
            return login + " " + account;
        }

        private static Name parse(String key) {
            int space = key.indexOf(' ');
            return new Name(
                    new LoginName(key.substring(0, space)),
                    new AccountId(UUID.fromString(key.substring(space + 1))));
        }
    }

    /**
     * A page of the index.
     *
     * @param next what the next page begins after; empty if this is the last
     */
    record Names(List<Name> names, Optional<LoginName> next) {}

    /** Whether changes of names must be written. If not, no domain has a ledger. */
    boolean isKept() {
        if (!isKept && registry.find(SECTION, STATE).isPresent()) {
            isKept = true;
        }
        return isKept;
    }

    public boolean isComplete() {
        return registry.find(SECTION, STATE)
                .filter(it -> it.value().utf8().equals(COMPLETE))
                .isPresent();
    }

    /**
     * Indexes the next {@link DomainLimits#INDEXED_AT_ONCE} accounts, unless all are indexed. Any
     * node continues where another one has stopped.
     *
     * @return whether the index is complete
     */
    public boolean buildFurther() {
        Optional<Registry.Row> found = registry.find(SECTION, STATE);
        Registry.Row state = found.orElse(new Registry.Row(SECTION, STATE, Octets.ofUtf8(" ")));
        if (state.value().utf8().equals(COMPLETE)) {
            return true;
        }
        if (found.isEmpty()) {
            registry.add(state);
        }
        Optional<LoginName> next =
                addPage(
                        Optional.of(state.value().utf8().substring(1))
                                .filter(it -> !it.isEmpty())
                                .map(LoginName::new),
                        _ -> true);
        boolean isStored =
                registry.replace(state, Octets.ofUtf8(next.map(it -> " " + it).orElse(COMPLETE)));
        return isStored && next.isEmpty();
    }

    /**
     * Indexes one page of the directory; returns what the next one begins after, if there is one.
     */
    Optional<LoginName> addPage(Optional<LoginName> after, Predicate<DomainName> wanted) {
        AccountDirectory.Page page = directory.page(after, DomainLimits.INDEXED_AT_ONCE);
        // Writers of one section would compete.
        Map<String, List<Registry.Row>> sections =
                page.entries().stream()
                        .map(AccountDirectory.Page.Entry::entry)
                        .filter(it -> forms.domainOf(it.login()).filter(wanted).isPresent())
                        .flatMap(it -> row(Name.of(it)).stream())
                        .collect(Collectors.groupingBy(Registry.Row::section));
        Parallel.forEach(DomainLimits.AT_ONCE, sections.values(), rows -> rows.forEach(this::add));
        return page.next();
    }

    void add(Name name) {
        row(name).ifPresent(this::add);
    }

    private void add(Registry.Row row) {
        if (registry.find(row.section(), row.name()).isEmpty()) {
            registry.add(row);
        }
    }

    /** Adds or deletes a name, as the directory has it. */
    void update(Name name) {
        if (entry(name, directory::find).isEmpty()) {
            row(name).ifPresent(registry::delete);
            if (entry(name, directory::find).isEmpty()) { // the account may have got it back
                return;
            }
        }
        add(name);
    }

    private static Optional<DirectoryEntry> entry(
            Name name, Function<LoginName, Optional<DirectoryEntry>> entries) {
        return entries.apply(name.login).filter(it -> Name.of(it).equals(name));
    }

    private Optional<Registry.Row> row(Name name) {
        int number = Math.floorMod(name.login.value().hashCode(), DomainLimits.SECTIONS);
        return forms.domainOf(name.login)
                .map(it -> new Registry.Row(section(it, number), name.key(), NO_VALUE));
    }

    private static String section(DomainName domain, int number) {
        return AccountSections.DOMAIN_NAMES.at(number, domain).text();
    }

    /**
     * Up to {@code limit} accounts of a domain, in alphabetical order; the positions are their
     * login names. One read of each section, and one for each account.
     */
    public AccountDirectory.Page page(DomainName domain, Optional<LoginName> after, int limit) {
        Names found = names(domain, after, limit);
        List<Optional<DirectoryEntry>> entries =
                Parallel.map(
                        DomainLimits.AT_ONCE, found.names, it -> entry(it, directory::findQuickly));
        return new AccountDirectory.Page(
                entries.stream()
                        .flatMap(Optional::stream)
                        .map(it -> new AccountDirectory.Page.Entry(it.login(), it))
                        .toList(),
                found.next);
    }

    /** Up to {@code limit} names. The last one may have further rows, so the directory decides. */
    Names names(DomainName domain, Optional<LoginName> after, int limit) {
        int each = 2 * limit / DomainLimits.SECTIONS + DomainLimits.SECTIONS;
        String start = after.map(it -> it + " ~").orElse(""); // after all ids
        List<List<String>> sections =
                Parallel.map(
                        DomainLimits.AT_ONCE,
                        IntStream.range(0, DomainLimits.SECTIONS).boxed().toList(),
                        number ->
                                registry.list(section(domain, number), start, each).stream()
                                        .map(Registry.Row::name)
                                        .toList());
        // Beyond the last row of a section that has more, some names are not known yet.
        Optional<String> horizon =
                sections.stream().filter(it -> it.size() == each).map(List::getLast).min(IN_UTF_8);
        List<Name> known =
                sections.stream()
                        .flatMap(List::stream)
                        .filter(key ->
                                horizon.filter(it -> IN_UTF_8.compare(key, it) > 0).isEmpty())
                        .sorted(IN_UTF_8)
                        .map(Name::parse)
                        .toList();
        if (horizon.isEmpty() && known.size() <= limit) {
            return new Names(known, Optional.empty());
        }
        LoginName last = known.get(Math.min(limit, known.size()) - 1).login;
        Stream<Name> before = known.stream().takeWhile(it -> !it.login.equals(last));
        Stream<Name> ofLast =
                directory
                        .findQuickly(last)
                        .map(Name::of)
                        .filter(it -> it.login.equals(last))
                        .stream();
        return new Names(Stream.concat(before, ofLast).toList(), Optional.of(last));
    }
}
