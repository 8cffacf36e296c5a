package io.culver.accounts.directory;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.NameList;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.runtime.Parallel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which users are in which groups. The records are among those of shared mailboxes, so that one
 * read finds both. A user's own record decides; those by group are for lists. Both spellings of a
 * name with a domain are one group.
 */
public final class Groups {
    private static final Logger log = LoggerFactory.getLogger(Groups.class);

    /** Has a record of each group that ever had users. Versions before 0.4 kept no other list. */
    private static final AccountId ALL = new AccountId(new UUID(0, 2));

    /** Of the index of all groups: 100,000 rows each are three million groups. */
    private static final int SECTIONS = 32;

    /** Of one account. Each call of a guest reads them. */
    private static final int DENIED_NAMES = 200;

    /** For {@link #replace}: no group's rights, and the negative ones of all. */
    public static final Set<GroupName> UNSTATED = Set.of(new GroupName("(unstated)"));

    private final AccountNames names;
    private final SharingRecords records;
    private final Registry registry;
    private final AccountDirectory directory;

    public Groups(AccountStore store) {
        this.names = new AccountNames(store);
        this.records = store.sharing();
        this.registry = store.registry();
        this.directory = store.directory();
    }

    /** The id under which a user has a record for each of their groups. */
    public static AccountId groupsOf(AccountId user) {
        return SharingRecords.derived("groups", user.toString());
    }

    /** The id under which a group has a record for each of its users. */
    public static AccountId usersOf(GroupName group) {
        return SharingRecords.derived("users", group.value());
    }

    private static SharingRecords.Owner record(GroupName group) {
        return new SharingRecords.Owner(SharingRecords.group(group), group.identifier());
    }

    /** The group of a record; empty if it is that of an account, whatever its login name is. */
    private static Optional<GroupName> group(SharingRecords.Owner record) {
        return GroupName.of(record.login()).filter(it -> record(it).equals(record));
    }

    /** The user with their groups. Includes every change that was acknowledged before the call. */
    public Actor withGroups(Actor actor) {
        return switch (actor) {
            case Actor.Owner owner -> owner;
            case Actor.Guest(var user, _, _, _) -> new Actor.Guest(user, of(user));
        };
    }

    /**
     * The user with those of the names in these lists that are denied something and are theirs.
     * Reads each such name. Those beyond a limit count as everybody's.
     */
    public Actor withNames(Actor actor, Stream<AccessControlList> lists) {
        return actor instanceof Actor.Guest guest ? withNames(guest, lists) : actor;
    }

    /** As {@link #withNames(Actor, Stream)}. */
    public Actor.Guest withNames(Actor.Guest guest, Stream<AccessControlList> lists) {
        List<LoginName> denied =
                lists.flatMap(AccessControlList::deniedNames)
                        .distinct()
                        .sorted(Comparator.comparing(LoginName::value))
                        .toList();
        if (denied.isEmpty()) {
            return guest;
        }
        List<LoginName> read = denied.subList(0, Math.min(denied.size(), DENIED_NAMES));
        Set<LoginName> own = new HashSet<>(denied.subList(read.size(), denied.size()));
        Parallel.map(
                        DomainLimits.AT_ONCE,
                        read,
                        name ->
                                directory
                                        .findQuickly(name)
                                        .filter(it -> it.account().equals(guest.account()))
                                        .map(_ -> name))
                .forEach(it -> it.ifPresent(own::add));
        // A rename must not end a denial.
        LoginsByAccountId.past(registry, guest.account()).stream()
                .filter(denied::contains)
                .forEach(own::add);
        return new Actor.Guest(guest.account(), guest.groups(), own);
    }

    /** The groups of a user in all spellings, by one read. */
    public Set<GroupName> of(AccountId user) {
        return sharing(user, List.of()).groups();
    }

    /** The groups of a user, sorted, each in one spelling. */
    public List<GroupName> listedFor(AccountId user) {
        return sorted(named(recorded(user)), GroupName::value);
    }

    /** The groups of a user as they are recorded. */
    public Set<GroupName> recorded(AccountId user) {
        return records.owners(List.of(groupsOf(user)), AccountLimits.SHARING_ACCOUNTS).stream()
                .flatMap(it -> group(it).stream())
                .collect(Collectors.toSet());
    }

    /**
     * What one read finds.
     *
     * @param groups of the user, in all spellings
     * @param owners that share mailboxes
     */
    public record Sharing(Set<GroupName> groups, List<SharingRecords.Owner> owners) {
        public Sharing {
            groups = Set.copyOf(groups);
            owners = List.copyOf(owners);
        }
    }

    /**
     * The groups of a user, and the accounts that share mailboxes with others, by one read.
     *
     * @param others ids as of {@link SharingRecords#user}
     */
    public Sharing sharing(AccountId user, List<AccountId> others) {
        List<AccountId> ids = new ArrayList<>(others);
        ids.add(groupsOf(user));
        List<SharingRecords.Owner> found = records.owners(ids, AccountLimits.SHARING_ACCOUNTS);
        return new Sharing(
                found.stream()
                        .flatMap(it -> group(it).stream())
                        .flatMap(it -> it.spellings().stream())
                        .collect(Collectors.toSet()),
                found.stream().filter(it -> group(it).isEmpty()).toList());
    }

    /**
     * Groups as another system names them, without those that cannot be identifiers, such as names
     * with spaces.
     */
    public static Set<GroupName> valid(Stream<String> names) {
        Set<GroupName> valid = new HashSet<>();
        names.forEach(name -> {
            try {
                valid.add(new GroupName(name));
            } catch (IllegalArgumentException _) {
                // no mailbox can be shared with this group
            }
        });
        return valid;
    }

    /**
     * Adds a user. Fails with {@code NO_SUCH_ACCOUNT} or {@code LIMIT}; {@code INVALID} for the
     * name of a new group.
     */
    public void add(GroupName group, LoginName user) {
        if (group.spellings().stream().noneMatch(this::hasUsers)) {
            NewNames.checkVisible(group.identifier());
        }
        DirectoryEntry entry = names.entry(user);
        Set<GroupName> groups = recorded(entry.account());
        GroupName known =
                group.spellings().stream().filter(groups::contains).findFirst().orElse(group);
        boolean isFurther = !groups.contains(known) && !known.equals(GroupName.UNKNOWN);
        if (isFurther && named(groups).count() >= AccountLimits.GROUPS_OF_USER) {
            throw AccountLimit.GROUPS.refusal();
        }
        add(known, entry);
    }

    private void add(GroupName group, DirectoryEntry user) {
        add(group, user.account(), user.login());
    }

    private void add(GroupName group, AccountId user, LoginName login) {
        register(group);
        records.put(usersOf(group), new SharingRecords.Owner(user, login));
        records.put(groupsOf(user), record(group));
    }

    /** Lets the erasure of its domain find a group, also if it never gets a user. */
    public void register(GroupName group) {
        addToIndex(group);
        records.put(ALL, record(group));
    }

    /** Makes the negative rights of all groups apply to a user, who may be deleted. */
    public void keepOut(AccountId user, LoginName login) {
        add(GroupName.UNKNOWN, user, login);
    }

    /**
     * Makes these the only groups of a user. If {@link GroupName#UNKNOWN} is among them, the user
     * leaves no group. It also stands for those beyond the limit. Returns the groups that they had.
     */
    @CanIgnoreReturnValue
    public Set<GroupName> replace(DirectoryEntry user, Set<GroupName> groups) {
        return replace(user, groups, _ -> true);
    }

    /**
     * The same, but {@link GroupName#UNKNOWN} also stands for the groups that do not admit the
     * user.
     *
     * @param admits is called before the user is added to a group
     */
    Set<GroupName> replace(
            DirectoryEntry user, Set<GroupName> groups, Predicate<GroupName> admits) {
        Set<GroupName> present = recorded(user.account());
        Set<GroupName> all =
                new HashSet<>(groups.equals(UNSTATED) ? Set.of(GroupName.UNKNOWN) : groups);
        boolean isPartial = groups.contains(GroupName.UNKNOWN);
        if (isPartial) {
            all.addAll(present);
        }
        Comparator<GroupName> presentFirst = Comparator.comparing(it -> !present.contains(it));
        Set<GroupName> next =
                named(all)
                        .sorted(presentFirst.thenComparing(GroupName::value))
                        .limit(AccountLimits.GROUPS_OF_USER)
                        .collect(Collectors.toCollection(HashSet::new));
        if (next.size() < all.size()) {
            next.add(GroupName.UNKNOWN);
            if (!present.contains(GroupName.UNKNOWN) && !groups.equals(UNSTATED)) {
                warnOfUnknown(user.login(), isPartial);
            }
        }
        if (next.removeAll(
                named(next).filter(it -> !present.contains(it) && !admits.test(it)).toList())) {
            next.add(GroupName.UNKNOWN);
        }

        // In this order, so that no negative right lapses in between.
        next.stream().filter(it -> !present.contains(it)).forEach(it -> add(it, user));
        present.stream().filter(it -> !next.contains(it)).forEach(it -> drop(it, user.account()));
        return present;
    }

    /** Removes a user from these groups, unless their source has named all their groups since. */
    public void dropUnconfirmed(AccountId user, Set<GroupName> unconfirmed) {
        if (recorded(user).contains(GroupName.UNKNOWN)) {
            unconfirmed.forEach(it -> drop(it, user));
        }
    }

    private static Stream<GroupName> named(Set<GroupName> groups) {
        return groups.stream().filter(it -> !it.equals(GroupName.UNKNOWN));
    }

    private static void warnOfUnknown(LoginName user, boolean isPartial) {
        var line = log.atWarn().addKeyValue("user", user);
        if (isPartial) {
            line.log(
                    "User's groups were left out of a login; the known ones stay, and the negative rights of all groups apply");
        } else {
            line.log(
                    "User is in too many groups; the last ones give no rights, and the negative rights of all groups apply");
        }
    }

    /** Removes a user, if they are in the group. Fails with {@code NO_SUCH_ACCOUNT}. */
    public void remove(GroupName group, LoginName user) {
        AccountId account = names.entry(user).account();
        group.spellings().forEach(it -> remove(it, account));
    }

    private void remove(GroupName group, AccountId user) {
        records.delete(groupsOf(user), SharingRecords.group(group));
        records.delete(usersOf(group), user);
    }

    /** As {@link #remove}, for callers who find the group by the user's record: that goes last. */
    private void drop(GroupName group, AccountId user) {
        records.delete(usersOf(group), user);
        records.delete(groupsOf(user), SharingRecords.group(group));
    }

    /**
     * Takes a user off a group's list unless their own record has the group. Mail to the group goes
     * to all on that list.
     */
    void settle(GroupName group, AccountId user) {
        Set<GroupName> own = recorded(user);
        group.spellings().stream()
                .filter(it -> !own.contains(it))
                .forEach(it -> records.delete(usersOf(it), user));
    }

    /** Shows a user by another name from now on. */
    void rename(AccountId user, LoginName next) {
        var renamed = new SharingRecords.Owner(user, next);
        recorded(user).forEach(group -> records.put(usersOf(group), renamed));
    }

    /** Removes a user from all groups. */
    public void removeFromAll(AccountId user) {
        recorded(user).forEach(group -> drop(group, user));
    }

    /** Removes a group with its users from all lists. Can be repeated. */
    public void erase(GroupName group) {
        records.owners(List.of(usersOf(group)), Integer.MAX_VALUE)
                .forEach(it -> remove(group, it.account()));
        index().delete(group.value());
        indexOf(DomainName.of(group.identifier())).delete(group.value());
        records.delete(ALL, SharingRecords.group(group));
    }

    /** All groups that ever had users, in the order of a {@link NameList}. Reads all at once. */
    public Stream<GroupName> everyName() {
        return records.owners(List.of(ALL), Integer.MAX_VALUE).stream()
                .flatMap(it -> group(it).stream())
                .sorted(Comparator.comparing(GroupName::value, NameList.ORDER));
    }

    /** Those of {@link #everyName} that are indexed. */
    public NameList index() {
        return new NameList(registry, AccountSections.GROUPS::at, SECTIONS);
    }

    /** The same for the names with this domain, or without any. */
    public NameList indexOf(Optional<DomainName> domain) {
        String name = domain.map(DomainName::value).orElse("");
        return new NameList(registry, _ -> AccountSections.GROUPS_OF.at(name), 1);
    }

    private void addToIndex(GroupName group) {
        indexOf(DomainName.of(group.identifier())).add(group.value());
        index().add(group.value());
    }

    /** Indexes the groups that earlier versions have added. */
    public void fillIndex(Runnable progress) {
        List<GroupName> all = everyName().toList();
        Set<String> known =
                all.isEmpty() ? Set.of() : index().after("").collect(Collectors.toSet());
        for (GroupName group : all) {
            if (!known.contains(group.value())) {
                addToIndex(group);
                progress.run();
            }
        }
    }

    /**
     * Whether lists show a group, by one read. Of the spellings that have users, the first in the
     * alphabet is listed.
     */
    public boolean isListed(GroupName group) {
        return hasUsers(group)
                && group.spellings().stream()
                        .filter(it -> it.value().compareTo(group.value()) < 0)
                        .noneMatch(this::hasUsers);
    }

    /** The login names of the users in a group, sorted. */
    public List<LoginName> users(GroupName group) {
        return sorted(accounts(group).values().stream(), LoginName::value);
    }

    /** The accounts of the users in a group, with their login names. */
    public Map<AccountId, LoginName> accounts(GroupName group) {
        return accounts(group, Integer.MAX_VALUE);
    }

    /** The same, but only up to {@code limit} for each spelling. */
    public Map<AccountId, LoginName> accounts(GroupName group, int limit) {
        return records
                .owners(group.spellings().stream().map(Groups::usersOf).toList(), limit)
                .stream()
                .collect(
                        Collectors.toMap(
                                SharingRecords.Owner::account,
                                SharingRecords.Owner::login,
                                (first, _) -> first));
    }

    /** Whether a group has had users or shares since it was last erased. */
    public boolean isKnown(GroupName group) {
        return group.spellings().stream().anyMatch(it -> index().contains(it.value()));
    }

    /** Only in this spelling. */
    public boolean hasUsers(GroupName group) {
        return !records.owners(List.of(usersOf(group)), 1).isEmpty();
    }

    private static <T> List<T> sorted(Stream<T> all, Function<T, String> name) {
        return all.sorted(Comparator.comparing(name)).toList();
    }
}
