package io.culver.node.feature.takeover.later;

import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.GroupName;
import io.culver.model.MailError;
import io.culver.model.MailException;

/** Finds the negative rights that a user has as a member of a group. */
public record Exclusions(AclIdentifiers identifiers, AccountOwners owners) {

    /** Whether the group may keep this user out of a mailbox. True in any doubt. */
    public boolean restOn(GroupName group, AccountId user) {
        return identifiers.sharing(user).owners().stream()
                .anyMatch(it -> mayExclude(it.account(), group));
    }

    private boolean mayExclude(AccountId owner, GroupName group) {
        try {
            return owners.owner(owner).currentOutline().mailboxes().stream()
                    .flatMap(it -> it.acl().entries().stream())
                    .filter(AclEntry::isNegative)
                    .anyMatch(it ->
                            it.identifier() instanceof AclIdentifier.Group(var named)
                                    && group.spellings().contains(named));
        } catch (MailException failure) {
            return failure.error() != MailError.NO_SUCH_ACCOUNT;
        }
    }
}
