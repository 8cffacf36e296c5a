package io.culver.accounts.directory;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.Octets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives users the groups that LDAP or the OpenID provider names. Where that source leaves groups
 * out, the user stays in the known ones for a day: an outage takes no rights at once, and a
 * membership that nobody confirms does not last.
 */
public final class SourceGroups {
    /** How long a user stays in a group that their source has left out. */
    public static final Duration UNCONFIRMED = Duration.ofDays(1);

    private static final int SECTIONS = 1_024;
    private static final int PAGE = 1_000;

    private final Groups groups;
    private final GroupTimes times;
    private final Registry registry;
    private final Clock clock;
    private volatile BiPredicate<GroupName, DirectoryEntry> guard = (_, _) -> true;

    SourceGroups(Groups groups, GroupTimes times, Registry registry, Clock clock) {
        this.groups = groups;
        this.times = times;
        this.registry = registry;
        this.clock = clock;
    }

    /** Sets what decides whether a user may join a group. Without it, only its denials apply. */
    public void guardBy(BiPredicate<GroupName, DirectoryEntry> admits) {
        guard = admits;
    }

    /** The groups that a user has kept, and when their source first left them out. */
    private record Kept(Instant since, Set<GroupName> groups) {
        static Kept parse(Registry.Row row) {
            List<String> words = List.of(row.value().utf8().split(" ", -1));
            return new Kept(Instant.parse(words.getFirst()), Groups.valid(words.stream().skip(1)));
        }

        Octets encoded() {
            String names =
                    groups.stream().map(GroupName::value).sorted().collect(Collectors.joining(" "));
            return Octets.ofUtf8(since + " " + names);
        }
    }

    /** As {@link Groups#replace}. */
    public void take(DirectoryEntry user, Set<GroupName> stated) {
        Set<GroupName> before = groups.replace(user, stated, it -> admit(it, user));
        noteVacated(user.account(), before.stream().filter(it -> !stated.contains(it)));
        if (stated.contains(GroupName.UNKNOWN)) {
            Set<GroupName> unconfirmed = new HashSet<>(before);
            unconfirmed.removeAll(stated);
            keep(user.account(), unconfirmed);
        } else if (before.contains(GroupName.UNKNOWN)) {
            find(user.account()).ifPresent(registry::delete);
        }
    }

    private boolean admit(GroupName group, DirectoryEntry user) {
        boolean isAdmitted = guard.test(group, user);
        if (isAdmitted) {
            times.joining(group);
        }
        return isAdmitted;
    }

    private void noteVacated(AccountId user, Stream<GroupName> left) {
        for (GroupName group : left.toList()) {
            if (!group.equals(GroupName.UNKNOWN) && groups.accounts(group, 1).isEmpty()) {
                times.leftBy(group, user);
                times.vacated(group);
            }
        }
    }

    private void keep(AccountId user, Set<GroupName> unconfirmed) {
        Optional<Registry.Row> row = find(user);
        if (unconfirmed.isEmpty()) {
            row.ifPresent(registry::delete);
            return;
        }
        Instant since = row.map(it -> Kept.parse(it).since).orElseGet(clock::instant);
        var next =
                new Registry.Row(
                        section(user), user.toString(), new Kept(since, unconfirmed).encoded());
        if (row.isEmpty()) {
            registry.add(next);
        } else if (row.get().equals(next) || registry.replace(row.get(), next.value())) {
            dropIfDue(next);
        }
    }

    /** Ends the memberships that are due, also of users who do not log in at their source. */
    public void dropDue() {
        for (int hash = 0; hash < SECTIONS; hash++) {
            String section = AccountSections.UNCONFIRMED_GROUPS.at(hash).text();
            List<Registry.Row> page = registry.list(section, "", PAGE);
            while (!page.isEmpty()) {
                page.forEach(this::dropIfDue);
                page = registry.list(section, page.getLast().name(), PAGE);
            }
        }
    }

    private void dropIfDue(Registry.Row row) {
        Kept kept = Kept.parse(row);
        if (!clock.instant().isBefore(kept.since.plus(UNCONFIRMED))) {
            var user = new AccountId(UUID.fromString(row.name()));
            groups.dropUnconfirmed(user, kept.groups);
            noteVacated(user, kept.groups.stream());
            registry.delete(row);
        }
    }

    private Optional<Registry.Row> find(AccountId user) {
        return registry.find(section(user), user.toString());
    }

    private static String section(AccountId user) {
        return AccountSections.UNCONFIRMED_GROUPS.of(user).text();
    }
}
