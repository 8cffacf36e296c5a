package io.culver.node.admin.group;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.EndedNames;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.hosting.GroupAddresses;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.admin.mailbox.GivenShares;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Ends a group, so that a later one with its name inherits nothing. */
public record GroupErasure(
        Accounts accounts,
        AccountDirectory directory,
        GroupAddresses addresses,
        GivenShares shares) {
    /**
     * Whether a group has no user who can log in, but has shares or addresses that its next user
     * would get.
     */
    boolean isAbandoned(GroupName group) {
        return !hasLiveUsers(group) && hasSharesOrAddresses(group);
    }

    boolean hasSharesOrAddresses(GroupName group) {
        return !addresses.of(group).isEmpty()
                || group.spellings().stream().map(SharingRecords::group).anyMatch(shares::exist);
    }

    /**
     * Is also called before a group gets a first user, who may be of another team. No list shows
     * what deleted accounts share with the group, so they lose that when they are undeleted.
     */
    void endSharesOfDeleted(GroupName group) {
        group.spellings().forEach(accounts.deletion().ended()::add);
    }

    boolean hasLiveUsers(GroupName group) {
        // The first user usually decides, and a group can be large.
        return hasLiveUsers(group, 1) || hasLiveUsers(group, Integer.MAX_VALUE);
    }

    private boolean hasLiveUsers(GroupName group, int limit) {
        return accounts.groups().accounts(group, limit).keySet().stream()
                .anyMatch(it -> directory.findDeletion(it).isEmpty());
    }

    /**
     * Can be repeated. Leaving the group would lift its negative rights, so its users join {@link
     * GroupName#UNKNOWN}.
     *
     * @return whether it had such users
     */
    public boolean run(GroupName group) {
        endSharesOfDeleted(group);
        Groups groups = accounts.groups();
        Map<AccountId, LoginName> users = new HashMap<>(groups.accounts(group));
        users.keySet().removeIf(this::isErased);
        Consumer<AccountId> endShares = users.isEmpty() ? shares::end : shares::endPositive;
        group.spellings().stream().map(SharingRecords::group).forEach(endShares);
        addresses.removeAll(group);
        users.forEach(groups::keepOut);
        group.spellings().forEach(groups::erase);
        return !users.isEmpty();
    }

    /** Ends what an undeleted account gives to groups that were erased meanwhile. */
    void catchUp(Deletion deletion) {
        EndedNames ended = accounts.deletion().ended();
        shares.endAt(
                deletion.entry().account(),
                it ->
                        !it.isNegative()
                                && it.identifier() instanceof AclIdentifier.Group(var group)
                                && ended.hasEndedSince(group, deletion));
    }

    /** Such an account leaves its groups only in the last step of its erasure. */
    private boolean isErased(AccountId user) {
        return directory
                .findDeletion(user)
                .filter(it -> !accounts.deletion().isRestorable(it))
                .filter(it -> accounts.deletion().findLive(it).isEmpty())
                .isPresent();
    }
}
