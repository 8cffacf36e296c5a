package io.culver.accounts.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the people whose password the LDAP directory decides, and whom it no longer has. Their
 * credentials are refused, but never deleted, as a wrong filter also finds nobody. While the
 * directory is away, its last answers hold. Thread-safe.
 */
public final class Leavers {
    private static final Logger log = LoggerFactory.getLogger(Leavers.class);

    /**
     * How long an answer is used, and how long a failure keeps further questions from waiting for
     * their timeouts.
     */
    public static final Duration KEPT = Duration.ofMinutes(1);

    private static final int ACCOUNTS = 100_000;

    private record Answer(boolean hasLeft, Instant expires) {}

    private final IdentitySources sources;
    private final Registry registry;
    private final LinkedEntries links;
    private final Clock clock;
    private final Cache<AccountId, Answer> answers =
            Caffeine.newBuilder().maximumSize(ACCOUNTS).executor(Runnable::run).build();
    private volatile Instant awayUntil = Instant.MIN;

    public Leavers(IdentitySources sources, Registry registry, Clock clock) {
        this.registry = registry;
        this.links = new LinkedEntries(registry);
        this.sources = sources;
        this.clock = Clocks.neverBack(clock);
    }

    public boolean include(DirectoryEntry user) {
        if (user.hasPassword() || !sources.passwords().hasAllUsers()) {
            return false;
        }
        Instant now = clock.instant();
        Answer known = answers.getIfPresent(user.account());
        if (known == null || !now.isBefore(known.expires)) {
            known = new Answer(decide(user), now.plus(KEPT));
            answers.put(user.account(), known);
        }
        return known.hasLeft;
    }

    /**
     * The answer is stored, so that it holds on all nodes and after restarts while the directory is
     * away.
     */
    private boolean decide(DirectoryEntry user) {
        Registry.Row mark = mark(user.account());
        Optional<Boolean> answer = ask(user).map(it -> lacksOwnEntry(user.account(), it));
        try {
            boolean isMarked = wasRefused(user.account());
            boolean hasLeft = answer.orElse(isMarked);
            if (hasLeft && !isMarked && registry.add(mark)) {
                log.atWarn()
                        .addKeyValue("user", user.login())
                        .log(
                                "User is not in the LDAP directory, and is refused; delete the account before its name is given to another person");
            } else if (!hasLeft && isMarked) {
                registry.delete(mark);
            }
            return hasLeft;
        } catch (MailException failure) {
            return answer.orElseThrow(() -> failure);
        }
    }

    private static Registry.Row mark(AccountId account) {
        return new Registry.Row(
                AccountSections.LEFT.of(account).text(),
                account.toString(),
                Octets.wrap(new byte[] {1}));
    }

    /** The stored answer, for which the directory is not asked. */
    public boolean wasRefused(AccountId account) {
        Registry.Row mark = mark(account);
        return registry.find(mark.section(), mark.name()).isPresent();
    }

    private boolean lacksOwnEntry(AccountId account, Set<String> present) {
        if (present.isEmpty() || present.contains("")) {
            return present.isEmpty();
        }
        return Collections.disjoint(present, links.linkOnce(account, () -> present));
    }

    /**
     * Whether the person with this LDAP entry is the account's user, and not a later holder of its
     * name.
     */
    public boolean isOwnEntry(DirectoryEntry user, String id) {
        return links.linkOnce(user.account(), () -> withEntriesOfAliases(user, id)).contains(id);
    }

    /** Several people can use one account, each under one of its names. */
    private Set<String> withEntriesOfAliases(DirectoryEntry user, String id) {
        Set<String> ids = new HashSet<>(sources.passwords().entries(user.names()));
        ids.add(id);
        ids.remove("");
        return ids;
    }

    public LinkedSubjects subjects() {
        return new LinkedSubjects(registry);
    }

    /** Gives an account to the people who have its names at its next login. */
    public void relink(AccountId account) {
        links.unlink(account);
        subjects().unlink(account);
        answers.invalidate(account);
    }

    private Optional<Set<String>> ask(DirectoryEntry user) {
        if (clock.instant().isBefore(awayUntil)) {
            return Optional.empty();
        }
        try {
            return Optional.of(sources.passwords().entries(user.names()));
        } catch (MailException _) {
            awayUntil = clock.instant().plus(KEPT); // the source has logged it
            return Optional.empty();
        }
    }

    /** The same if no token or certificate can have logged the user in. */
    public boolean includeForCertain(DirectoryEntry user) {
        return sources.methods().isEmpty() && include(user);
    }
}
