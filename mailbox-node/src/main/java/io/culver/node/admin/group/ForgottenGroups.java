package io.culver.node.admin.group;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.GroupTimes;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the shares and addresses of a team that is gone from passing to whoever joins a group of
 * its name. Thread-safe.
 */
public record ForgottenGroups(
        Accounts accounts, AccountDirectory directory, Standings standings, GroupErasure erasure) {
    private static final Logger log = LoggerFactory.getLogger(ForgottenGroups.class);

    /** Whether a user whom an administrator adds would get what was meant for others. */
    boolean wouldPassTo(GroupName group, AccountId user) {
        return wouldPassTo(group, user, it -> staysIn(group, it));
    }

    private boolean wouldPassTo(GroupName group, AccountId user, Predicate<DirectoryEntry> stays) {
        GroupTimes times = accounts.groupTimes();
        return erasure.hasSharesOrAddresses(group)
                && !isUsed(group, Set.of(user), stays)
                && !times.awaitsFirst(group)
                && !times.wasLast(group, user);
    }

    /** Whether a group has shares or addresses, and none of its users is left to use them. */
    boolean isAbandoned(GroupName group) {
        return erasure.hasSharesOrAddresses(group)
                && !isUsed(group, Set.of(), it -> staysIn(group, it));
    }

    /** Whether a user joins a group that LDAP or their token names. Nobody can be asked then. */
    boolean admits(GroupName group, DirectoryEntry user) {
        Predicate<DirectoryEntry> stays = it -> !standings.afreshWithoutGroups(it).hasEnded();
        if (wouldPassTo(group, user.account(), stays) && !accounts.groupTimes().awaitsNext(group)) {
            if (!accounts.groups().of(user.account()).contains(GroupName.UNKNOWN)) {
                log.atWarn()
                        .addKeyValue("user", user.login())
                        .addKeyValue("group", group.value())
                        .log(
                                "User is kept out of a group that has the shares of former users; run 'group add --keep-shares' or 'group delete'");
            }
            return false;
        }
        prepare(group);
        return true;
    }

    /** To be called before a user joins. */
    void prepare(GroupName group) {
        if (accounts.groups().isKnown(group) && !erasure.hasLiveUsers(group)) {
            erasure.endSharesOfDeleted(group);
        }
    }

    private boolean isUsed(
            GroupName group, Set<AccountId> joining, Predicate<DirectoryEntry> stays) {
        Predicate<Map.Entry<AccountId, LoginName>> isUser =
                it -> joining.contains(it.getKey()) || counts(it.getKey(), it.getValue(), stays);
        // The first user usually decides, and a group can be large.
        return IntStream.of(1, Integer.MAX_VALUE)
                .mapToObj(limit -> accounts.groups().accounts(group, limit))
                .anyMatch(it -> it.entrySet().stream().anyMatch(isUser));
    }

    /**
     * Users who are deleted, disabled or gone from LDAP are still in their groups. LDAP is asked
     * about one who seems to stay, as nobody may have noticed yet that they have left.
     */
    private boolean counts(AccountId user, LoginName login, Predicate<DirectoryEntry> stays) {
        return directory
                .findQuickly(login)
                .filter(it -> it.account().equals(user))
                .map(it -> !standings.recorded(it).hasEnded() && stays.test(it))
                .orElseGet(() -> !standings.withoutEntry(user).hasEnded());
    }

    /** Asking LDAP also takes the user out of the groups that it no longer names. */
    private boolean staysIn(GroupName group, DirectoryEntry user) {
        return !standings.leavers().concerns(user)
                || (!standings.afresh(user).hasEnded()
                        && accounts.groups().of(user.account()).contains(group));
    }
}
