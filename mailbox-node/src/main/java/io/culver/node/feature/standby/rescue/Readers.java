package io.culver.node.feature.standby.rescue;

import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.GroupName;
import io.culver.model.Right;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares who reads a mailbox here with who read one at the former primary, each with the groups
 * of that site.
 */
record Readers(Rescue rescue, AccountId owner) {
    /** Whether nobody reads by the first list who did not by the second. */
    boolean areAmong(AccessControlList here, AccessControlList there) {
        Set<AccountId> users = new HashSet<>();
        for (AclEntry entry : reading(here, false)) {
            switch (entry.identifier()) {
                case AclIdentifier.User(_, var account) -> account.ifPresent(users::add);
                case AclIdentifier.Group(var group) ->
                        users.addAll(rescue.groups().accounts(group).keySet());
                case AclIdentifier.Anyone _ -> {
                    if (!isOpenToAll(here, there)) {
                        return false;
                    }
                }
            }
        }
        users.remove(owner);
        Set<GroupName> named = spellings(there.groups());
        if (!named.isEmpty()) {
            named.add(GroupName.UNKNOWN);
        }
        Map<AccountId, Set<GroupName>> groups = rescue.groupsThere(users, named);
        return users.stream()
                .filter(it -> !reads(there, it, spellings(groups.getOrDefault(it, Set.of()))))
                .noneMatch(it -> reads(here, it, rescue.groups().of(it)));
    }

    /** A group that is excluded may have had more users there, and no call lists them. */
    private static boolean isOpenToAll(AccessControlList here, AccessControlList there) {
        return there.rightsIn(new AclIdentifier.Anyone(), false).contains(Right.READ)
                && reading(there, true).stream()
                        .map(AclEntry::identifier)
                        .allMatch(it ->
                                !(it instanceof AclIdentifier.Group)
                                        && here.rightsIn(it, true).contains(Right.READ));
    }

    static List<AclEntry> reading(AccessControlList list, boolean isNegative) {
        return list.entries().stream()
                .filter(it -> it.isNegative() == isNegative && it.rights().contains(Right.READ))
                .toList();
    }

    private static Set<GroupName> spellings(Collection<GroupName> groups) {
        return groups.stream()
                .flatMap(it -> it.spellings().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static boolean reads(AccessControlList list, AccountId user, Set<GroupName> groups) {
        return list.rightsOf(new Actor.Guest(user, groups)).contains(Right.READ);
    }
}
