package io.culver.accounts.hosting;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.login.SessionFilter;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The domains whose users cannot log in, and whose filters send nothing. Each node has all of them
 * in memory, so that logins and deliveries read nothing. Thread-safe.
 */
public final class SuspendedDomains {
    private static final String SECTION = AccountSections.SUSPENDED.at().text();

    private final Registry registry;
    private final ChangeCount changes;
    private final NameForms forms;
    private final Consumer<SessionFilter> endSessions;
    private final Clock clock;
    private volatile @Nullable Known known;

    private record Known(long count, Instant expires, Set<DomainName> domains) {}

    public SuspendedDomains(
            Registry registry, NameForms forms, Consumer<SessionFilter> endSessions, Clock clock) {
        this.registry = registry;
        this.changes = new ChangeCount(registry, "suspensions");
        this.forms = forms;
        this.endSessions = endSessions;
        this.clock = Clocks.neverBack(clock);
    }

    /** Fails with {@code UNAVAILABLE} if this node has never been able to read the domains. */
    public boolean contains(DomainName domain) {
        return all().contains(domain);
    }

    /** The same for the domain of a name, which may be the default one. */
    public boolean containsDomainOf(LoginName name) {
        return !all().isEmpty() && forms.domainOf(name).filter(this::contains).isPresent();
    }

    private Set<DomainName> all() {
        if (known == null) {
            check();
        }
        return Objects.requireNonNull(known).domains;
    }

    /** Can be repeated. Fails with {@code LIMIT}. */
    public void suspend(DomainName domain) {
        check();
        if (!contains(domain) && all().size() >= DomainLimits.SUSPENDED) {
            throw new MailException(
                    MailError.LIMIT,
                    "At most %s domains can be suspended".formatted(DomainLimits.SUSPENDED));
        }
        registry.add(row(domain));
        changes.raise();
        check();
    }

    /** Can be repeated. */
    public void resume(DomainName domain) {
        registry.delete(row(domain));
        changes.raise();
        check();
    }

    private static Registry.Row row(DomainName domain) {
        return new Registry.Row(SECTION, domain.value(), Octets.wrap(new byte[] {1}));
    }

    /** Notices changes by other nodes, usually by one read. */
    public synchronized void check() {
        Known before = known;
        if (before == null
                || before.count != changes.read()
                || clock.instant().isAfter(before.expires)) {
            readAnew();
        }
    }

    /** Each node ends the sessions again, as it has accepted logins until now. */
    synchronized void readAnew() {
        Known before = known;
        long count = changes.read();
        Set<DomainName> domains = storedIn(registry);
        known = new Known(count, clock.instant().plus(DomainLimits.UNANNOUNCED), domains);
        Set<DomainName> added = new HashSet<>(domains);
        added.removeAll(before == null ? domains : before.domains);
        if (!added.isEmpty()) {
            boolean hasDefault =
                    forms.domainOf(new LoginName("any")).filter(added::contains).isPresent();
            endSessions.accept(new SessionFilter.OfDomains(added, hasDefault));
        }
    }

    /** Reads beyond the limit, which calls at several nodes can pass together. */
    public static Set<DomainName> storedIn(Registry registry) {
        return registry.list(SECTION, "", 2 * DomainLimits.SUSPENDED).stream()
                .map(it -> new DomainName(it.name()))
                .collect(Collectors.toSet());
    }

    /** As last read. */
    public int count() {
        Known last = known;
        return last == null ? 0 : last.domains.size();
    }
}
