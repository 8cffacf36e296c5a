package io.culver.accounts.hosting;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.directory.NewNames;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.limits.GroupLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which addresses lead to which groups. The row of an address decides; those by group are for
 * lists. Thread-safe.
 */
public final class GroupAddresses {
    private final Registry registry;
    private final ChangeCount changes;
    private final NameForms forms;
    private final Clock clock;
    private volatile Optional<Known> known = Optional.empty();

    /** The addresses that were read since a change. */
    private record Known(long count, LoadingCache<DomainName, Set<String>> byDomain) {}

    public GroupAddresses(Registry registry, NameForms forms, Clock clock) {
        this.registry = registry;
        this.changes = new ChangeCount(registry, "group-addresses");
        this.forms = forms;
        this.clock = clock;
    }

    /** The addresses in the registry of another store. */
    public GroupAddresses inOther(Registry other) {
        return new GroupAddresses(other, forms, clock);
    }

    /** The group with this address in any of its forms, by one read. */
    public Optional<GroupName> find(LoginName address) {
        return stored(address)
                .flatMap(it -> registry.find(sectionOf(it), it.value()))
                .map(it -> groupIn(it.value()));
    }

    /**
     * As {@link #find}, but usually reads nothing for other addresses. May miss what another node
     * has added in the last seconds.
     */
    public Optional<GroupName> findQuickly(LoginName address) {
        return stored(address).filter(this::mayExist).flatMap(this::find);
    }

    private boolean mayExist(LoginName address) {
        if (known.isEmpty()) {
            check();
        }
        Known now = known.orElseThrow();
        return now.count > 0 && now.byDomain.get(domainOf(address)).contains(address.value());
    }

    private Set<String> in(DomainName domain) {
        return Set.copyOf(names(AccountSections.GROUP_ADDRESSES.at(domain).text()));
    }

    /** Reads beyond the limit, which calls at several nodes can pass together. */
    private List<String> names(String section) {
        return registry.list(section, "", 2 * GroupLimits.ADDRESSES_OF_DOMAIN).stream()
                .map(Registry.Row::name)
                .toList();
    }

    /** In alphabetical order. */
    public List<LoginName> of(GroupName group) {
        return names(listOf(group)).stream()
                .map(LoginName::new)
                .filter(it -> has(group, it))
                .toList();
    }

    public boolean has(GroupName group, LoginName address) {
        return find(address).equals(Optional.of(stored(group)));
    }

    /**
     * Can be repeated. Fails with {@code INVALID}, {@code LIMIT}, or {@code ALREADY_EXISTS} if
     * another group has the address.
     */
    public void add(GroupName group, LoginName written) {
        LoginName address = stored(written).orElse(written);
        NewNames.checkGroupAddress(address);
        if (find(address).isEmpty()) {
            requireRoom(group, domainOf(address));
            changes.raise(); // so that nodes read addresses at all, also if this one dies
            registry.add(listRow(group, address));
            registry.add(row(group, address));
        }
        if (!has(group, address)) {
            registry.delete(listRow(group, address));
            throw taken(address);
        }
        changes.raise();
        check();
    }

    private void requireRoom(GroupName group, DomainName domain) {
        if (of(group).size() >= GroupLimits.ADDRESSES
                || in(domain).size() >= GroupLimits.ADDRESSES_OF_DOMAIN) {
            throw new MailException(
                    MailError.LIMIT,
                    "A group can have %s addresses, and a domain %s addresses of groups"
                            .formatted(GroupLimits.ADDRESSES, GroupLimits.ADDRESSES_OF_DOMAIN));
        }
    }

    /** Fails with {@code ALREADY_EXISTS} if an account with this name would take a group's mail. */
    public void requireFree(LoginName name) {
        if (findQuickly(name).isPresent()) {
            throw taken(name);
        }
    }

    /** Does not name the group, which may be of another domain. */
    private static MailException taken(LoginName address) {
        return new MailException(
                MailError.ALREADY_EXISTS,
                "A group has the address " + address + ": see 'group address show'");
    }

    /** Does nothing unless the group has the address. Holds at once on all nodes. */
    public void remove(GroupName group, LoginName written) {
        LoginName address = stored(written).orElse(written);
        if (has(group, address)) {
            registry.delete(row(group, address));
        }
        registry.find(listOf(group), address.value()).ifPresent(registry::delete);
    }

    public void removeAll(GroupName group) {
        names(listOf(group)).forEach(it -> remove(group, new LoginName(it)));
    }

    public void removeAll(DomainName domain) {
        for (String name : in(domain)) {
            var address = new LoginName(name);
            find(address).ifPresent(group -> remove(group, address));
        }
    }

    /** Notices changes by other nodes, by one read. */
    synchronized void check() {
        long count = changes.read();
        if (known.filter(it -> it.count == count).isEmpty()) {
            known = Optional.of(new Known(count, newCache()));
        }
    }

    synchronized void readAnew() {
        known = Optional.of(new Known(changes.read(), newCache()));
    }

    private LoadingCache<DomainName, Set<String>> newCache() {
        return Caffeine.newBuilder()
                .maximumWeight(GroupLimits.CACHED)
                .<DomainName, Set<String>>weigher((_, addresses) -> 1 + addresses.size())
                .refreshAfterWrite(DomainLimits.UNANNOUNCED)
                .ticker(() -> Clocks.ticks(clock))
                .executor(Runnable::run)
                .build(new LastKnown<>(this::in));
    }

    /** With its domain, in Unicode. Empty if it has none. */
    private Optional<LoginName> stored(LoginName address) {
        return forms.of(address).stream()
                .filter(it -> DomainName.of(it).isPresent())
                .findFirst()
                .map(LoginName::unicode);
    }

    private static GroupName stored(GroupName group) {
        return GroupName.of(group.identifier().unicode()).orElseThrow();
    }

    private static DomainName domainOf(LoginName address) {
        return DomainName.of(address).orElseThrow();
    }

    private static String sectionOf(LoginName address) {
        return AccountSections.GROUP_ADDRESSES.at(domainOf(address)).text();
    }

    private static String listOf(GroupName group) {
        return AccountSections.ADDRESSES_OF.at(stored(group)).text();
    }

    private static Registry.Row row(GroupName group, LoginName address) {
        byte[] name = stored(group).value().getBytes(StandardCharsets.UTF_8);
        return new Registry.Row(sectionOf(address), address.value(), Octets.wrap(name));
    }

    private static Registry.Row listRow(GroupName group, LoginName address) {
        return new Registry.Row(listOf(group), address.value(), Octets.wrap(new byte[] {1}));
    }

    /** The group in the row of an address. */
    public static GroupName groupIn(Octets value) {
        return new GroupName(value.utf8());
    }
}
