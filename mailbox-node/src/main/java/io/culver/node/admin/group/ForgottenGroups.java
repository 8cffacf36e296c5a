package io.culver.node.admin.group;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.GroupTimes;
import io.culver.accounts.standing.Standing;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the shares and addresses of a team that is gone from passing to whoever joins a group of
 * its name. Thread-safe.
 */
public record ForgottenGroups(
        Accounts accounts, AccountDirectory directory, Standings standings, GroupErasure erasure) {
    private static final Logger log = LoggerFactory.getLogger(ForgottenGroups.class);

    /** Whether a user would get what was meant for others. */
    boolean wouldPassTo(GroupName group, AccountId user) {
        GroupTimes times = accounts.groupTimes();
        // The first user usually decides, and a group can be large.
        return !isUsed(group, user, 1)
                && erasure.hasSharesOrAddresses(group)
                && !isUsed(group, user, Integer.MAX_VALUE)
                && !times.awaitsFirst(group)
                && !times.wasLast(group, user);
    }

    /** Whether a user joins a group that LDAP or their token names. Nobody can be asked then. */
    boolean admits(GroupName group, DirectoryEntry user) {
        if (wouldPassTo(group, user.account()) && !accounts.groupTimes().awaitsNext(group)) {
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

    private boolean isUsed(GroupName group, AccountId joining, int limit) {
        return accounts.groups().accounts(group, limit).entrySet().stream()
                .anyMatch(it -> it.getKey().equals(joining) || stays(it.getKey(), it.getValue()));
    }

    /** Users who are deleted, disabled or gone from LDAP are still in their groups. */
    private boolean stays(AccountId user, LoginName login) {
        Standing standing =
                directory
                        .findQuickly(login)
                        .filter(it -> it.account().equals(user))
                        .map(standings::recorded)
                        .orElseGet(() -> standings.withoutEntry(user));
        return standing == Standing.GOOD || standing == Standing.SUSPENDED;
    }
}
