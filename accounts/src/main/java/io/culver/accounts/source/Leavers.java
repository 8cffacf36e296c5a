package io.culver.accounts.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.source.IdentitySources.Entry;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows what the LDAP directory has on the people whose password it decides: whether they are
 * still there, and in which groups. The credentials of those who have left are refused, but never
 * deleted, as a wrong filter also finds nobody. While the directory is away, its last answers hold.
 * Thread-safe.
 */
public final class Leavers {
    private static final Logger log = LoggerFactory.getLogger(Leavers.class);

    /**
     * How long an answer is used, and how long a failure keeps further questions from waiting for
     * their timeouts.
     */
    public static final Duration KEPT = Duration.ofMinutes(1);

    /** While the directory repeats its answer, the store is compared with it only this often. */
    private static final Duration COMPARED = Duration.ofMinutes(10);

    private static final int ACCOUNTS = 100_000;

    private enum Presence {
        PRESENT,
        /** The account has no entry, and was never linked to one. */
        UNLISTED,
        /** The entries to which the account is linked are gone. */
        GONE
    }

    /**
     * @param entries the last ones that the directory has returned
     */
    private record Answer(Presence presence, Set<Entry> entries, Instant asked, Instant compared) {
        Answer expired() {
            return new Answer(presence, entries, Instant.MIN, Instant.MIN);
        }

        List<PasswordStamp> stamps() {
            return entries.stream()
                    .map(it -> PasswordStamp.of(it.id(), it.passwordChanged()))
                    .toList();
        }
    }

    private final IdentitySources sources;
    private final AccountDirectory directory;
    private final Registry registry;
    private final LinkedEntries links;

    private final Clock clock;
    private final Cache<AccountId, Answer> answers =
            Caffeine.newBuilder().maximumSize(ACCOUNTS).executor(Runnable::run).build();
    private volatile Instant awayUntil = Instant.MIN;
    private volatile Instant withoutStampsUntil = Instant.MIN;
    private volatile BooleanSupplier allNodesReadStamps = () -> false;
    private volatile Consumer<AccountId> listener = _ -> {};

    private volatile BiConsumer<DirectoryEntry, Set<GroupName>> groups = (_, _) -> {};

    public Leavers(IdentitySources sources, AccountStore store, Clock clock) {
        this.directory = store.directory();
        this.registry = store.registry();
        this.links = new LinkedEntries(registry);

        this.sources = sources;
        this.clock = Clocks.monotonic(clock);
    }

    /**
     * The listener gets each enabled account whose user this node finds to have left or returned.
     */
    public void onChange(Consumer<AccountId> other) {
        listener = other;
    }

    /** Sets what takes the groups that the directory names for a user. */
    public void onGroups(BiConsumer<DirectoryEntry, Set<GroupName>> taker) {
        groups = taker;
    }

    /** Whether the directory lacks the user, so that their passwords and app passwords fail. */
    public boolean include(DirectoryEntry user) {
        return presence(user) != Presence.PRESENT;
    }

    /** The same, but not for a user who never had an entry, and may log in by other means. */
    public boolean includeForCertain(DirectoryEntry user) {
        return isCertain(presence(user));
    }

    /** As {@link #includeForCertain}, by the stored answer. */
    public boolean wasIncludedForCertain(DirectoryEntry user) {
        return concerns(user) && isCertain(stored(user.account()));
    }

    private boolean isCertain(Presence presence) {
        return presence == Presence.GONE
                || (presence == Presence.UNLISTED && sources.methods().isEmpty());
    }

    /** Whether the directory decides about this account. */
    public boolean concerns(DirectoryEntry user) {
        return !user.hasPassword() && hasDirectory();
    }

    public boolean hasDirectory() {
        return sources.passwords().hasEntries();
    }

    /** Sets whether no node ends a login that has a stamp, as those of an earlier release do. */
    public void relyOn(BooleanSupplier condition) {
        allNodesReadStamps = condition;
    }

    /** Asking costs a read, which a renewal must not pay each time. */
    private boolean usesStamps() {
        Instant now = clock.instant();
        if (now.isBefore(withoutStampsUntil)) {
            return false;
        }
        if (allNodesReadStamps.getAsBoolean()) {
            return true;
        }
        withoutStampsUntil = now.plus(KEPT);
        return false;
    }

    /** When the passwords of an account's people were set. Asks no more than {@link #include}. */
    public List<PasswordStamp> stamps(DirectoryEntry user) {
        return concerns(user) && usesStamps() ? answer(user).stamps() : List.of();
    }

    /** The stamp for a login by this person's password. */
    public Optional<PasswordStamp> stampOf(ExternalUser person) {
        return Optional.of(PasswordStamp.of(person.entry().orElse(""), person.passwordChanged()))
                .filter(_ -> hasDirectory() && usesStamps());
    }

    /** Whether the directory has this user or has had them. True if it cannot be asked. */
    public boolean mayKnow(DirectoryEntry user) {
        return concerns(user)
                && (!linkedTo(user.account()).isEmpty()
                        || !ask(user).equals(Optional.of(Set.of())));
    }

    /**
     * Whether a user of the directory has got a password in Culver, and so no longer follows it.
     */
    public boolean isOverriddenBy(DirectoryEntry user) {
        return user.hasPassword() && hasDirectory() && !linkedTo(user.account()).isEmpty();
    }

    /** The ids of the entries that an account belongs to. */
    public Set<String> linkedTo(AccountId account) {
        return links.of(account);
    }

    /** Whether the last answers stand in for a directory that has not responded. */
    public boolean isAway() {
        return clock.instant().isBefore(awayUntil);
    }

    /**
     * As {@link #includeForCertain}, but asks now, and takes no groups. So it can be called while
     * the groups of another user are taken.
     */
    public boolean includeNow(DirectoryEntry user) {
        return concerns(user)
                && isCertain(
                        compare(user, ask(user), _ -> {})
                                .map(Answer::presence)
                                .orElseGet(() -> stored(user.account())));
    }

    private Presence presence(DirectoryEntry user) {
        return concerns(user) ? answer(user).presence : Presence.PRESENT;
    }

    private Answer answer(DirectoryEntry user) {
        Instant now = clock.instant();
        Optional<Answer> known = Optional.ofNullable(answers.getIfPresent(user.account()));
        return known.filter(it -> now.isBefore(it.asked.plus(KEPT)))
                .orElseGet(() -> renew(user, known, now));
    }

    private Answer renew(DirectoryEntry user, Optional<Answer> known, Instant now) {
        Optional<Set<Entry>> entries = ask(user);
        Set<Entry> last = known.map(Answer::entries).orElse(Set.of());
        Answer next =
                known.filter(it ->
                                it.presence == Presence.PRESENT
                                        && entries.equals(Optional.of(last)))
                        .filter(it -> now.isBefore(it.compared.plus(COMPARED)))
                        .map(it -> new Answer(it.presence, last, now, it.compared))
                        .or(() -> compare(user, entries, own -> takeGroups(user, own)))
                        .orElseGet(
                                () -> new Answer(stored(user.account()), last, now, Instant.MIN));
        answers.put(user.account(), next);
        return next;
    }

    /**
     * The answer is stored, so that it holds on all nodes and after restarts while the directory is
     * away. Empty if there is no valid answer.
     *
     * @param named the entries with the user's names
     * @param taker gets the user's own entries
     */
    private Optional<Answer> compare(
            DirectoryEntry user, Optional<Set<Entry>> named, Consumer<List<Entry>> taker) {
        Optional<Answer> found = named.map(it -> judged(user, it, taker));
        if (found.filter(it -> it.presence == Presence.GONE).isPresent()) {
            Set<String> linked = links.of(user.account());
            found =
                    ask(() -> sources.passwords().renamedEntries(linked))
                            .map(it -> judged(user, it, taker));
        }
        found = found.filter(it -> it.presence == Presence.PRESENT || !isOutdated(user));
        found.ifPresent(it -> record(user, it.presence != Presence.PRESENT));
        return found;
    }

    private Answer judged(DirectoryEntry user, Set<Entry> entries, Consumer<List<Entry>> taker) {
        Instant now = clock.instant();
        return new Answer(judge(user, entries, taker), entries, now, now);
    }

    /** Nobody leaves because the directory lacks a name that their account no longer has. */
    private boolean isOutdated(DirectoryEntry user) {
        return !directory.findQuickly(user.login()).equals(Optional.of(user));
    }

    private Presence judge(DirectoryEntry user, Set<Entry> entries, Consumer<List<Entry>> taker) {
        Set<String> linked = linked(user, entries);
        List<Entry> own =
                entries.stream()
                        .filter(it -> linked.isEmpty() || linked.contains(it.id()))
                        .toList();
        if (!own.isEmpty()) {
            taker.accept(own);
            return Presence.PRESENT;
        }
        if (entries.stream().anyMatch(it -> it.id().isEmpty())) {
            return Presence.PRESENT; // a directory that hides its ids proves nothing
        }
        return linked.isEmpty() ? withoutLink() : Presence.GONE;
    }

    /** Links the account if it is not, and the store takes writes. */
    private Set<String> linked(DirectoryEntry user, Set<Entry> entries) {
        Set<String> linked = links.of(user.account());
        if (!linked.isEmpty() || Entry.idsOf(entries).isEmpty()) {
            return linked;
        }
        write(user, () -> link(user.account(), entries));
        return links.of(user.account());
    }

    private Presence withoutLink() {
        return sources.passwords().hasAllUsers() ? Presence.UNLISTED : Presence.PRESENT;
    }

    private void takeGroups(DirectoryEntry user, List<Entry> own) {
        List<Set<GroupName>> stated = own.stream().flatMap(it -> it.groups().stream()).toList();
        if (!stated.isEmpty()) {
            write(
                    user,
                    () ->
                            groups.accept(
                                    user,
                                    stated.stream()
                                            .flatMap(Set::stream)
                                            .collect(Collectors.toSet())));
        }
    }

    private void record(DirectoryEntry user, boolean hasLeft) {
        Registry.Row mark = mark(user.account());
        write(
                user,
                () -> {
                    if (hasLeft != wasRefused(user.account())
                            && (hasLeft ? registry.add(mark) : registry.delete(mark))) {
                        if (hasLeft) {
                            log.atWarn()
                                    .addKeyValue("user", user.login())
                                    .log(
                                            "User is not in the LDAP directory, and is refused; delete the account before its name is given to another person");
                        }
                        if (!user.isDisabled()) {
                            listener.accept(user.account());
                        }
                    }
                });
    }

    /** The directory's answer also holds where the store takes no writes, as at a standby. */
    private static void write(DirectoryEntry user, Runnable change) {
        try {
            change.run();
        } catch (MailException failure) {
            log.atDebug()
                    .addKeyValue("account", user.account())
                    .setCause(failure)
                    .log("Answer of the LDAP directory not stored; a later one will be");
        }
    }

    private Presence stored(AccountId account) {
        if (!wasRefused(account)) {
            return Presence.PRESENT;
        }
        return links.of(account).isEmpty() ? withoutLink() : Presence.GONE;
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

    /**
     * Whether the person with this LDAP entry is the account's user, and not a later holder of its
     * name.
     *
     * @param id empty if the directory has withheld it
     */
    public boolean isOwnEntry(DirectoryEntry user, String id) {
        Set<String> linked = links.linkOnce(user.account(), () -> withEntriesOfAliases(user, id));
        return linked.isEmpty() || linked.contains(id);
    }

    /** Several people can use one account, each under one of its names. */
    private Set<String> withEntriesOfAliases(DirectoryEntry user, String id) {
        if (id.isEmpty()) {
            return Set.of();
        }
        Set<String> ids = new HashSet<>(Entry.idsOf(sources.passwords().entries(user.names())));
        ids.add(id);
        return Set.copyOf(ids);
    }

    /** Links a new account to the entries that have its names, if the directory responds. */
    public void link(DirectoryEntry user) {
        if (concerns(user)) {
            ask(user).ifPresent(it -> write(user, () -> link(user.account(), it)));
        }
    }

    /** Links an account to these entries, unless it is linked. */
    public void link(AccountId account, Set<Entry> entries) {
        var _ = links.linkOnce(account, () -> Entry.idsOf(entries));
    }

    public LinkedSubjects subjects() {
        return new LinkedSubjects(registry);
    }

    /** Gives an account to the people who have its names now. */
    public void relink(AccountId account) {
        links.unlink(account);
        subjects().unlink(account);
        forget(account);
    }

    /** The directory has just accepted this password, so an answer that refuses it is outdated. */
    public void noteLogin(DirectoryEntry user, ExternalUser person) {
        var stamp = PasswordStamp.of(person.entry().orElse(""), person.passwordChanged());
        Answer known = answers.getIfPresent(user.account());
        if (known != null
                && (known.presence != Presence.PRESENT || !stamp.holdsAmong(known.stamps()))) {
            forget(user.account());
        }
    }

    /** The next question about this account goes to the directory. */
    public void forget(AccountId account) {
        answers.asMap().computeIfPresent(account, (_, it) -> it.expired());
    }

    /** The ids of the entries with this name; none while the directory is away. */
    public Set<String> idsOf(LoginName name) {
        return ask(() -> sources.passwords().entries(Set.of(name)))
                .map(Entry::idsOf)
                .orElse(Set.of());
    }

    private Optional<Set<Entry>> ask(DirectoryEntry user) {
        return ask(() -> sources.passwords().entries(user.names()));
    }

    private Optional<Set<Entry>> ask(Supplier<Set<Entry>> search) {
        if (isAway()) {
            return Optional.empty();
        }
        try {
            return Optional.of(search.get());
        } catch (MailException _) {
            awayUntil = clock.instant().plus(KEPT); // the source has logged it
            return Optional.empty();
        }
    }
}
