package io.culver.node.feature.standby.rescue;

import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.feature.takeover.later.Exclusions;
import java.util.Optional;
import java.util.Set;

/**
 * Repeats a user's removal from a group. That must only take rights away, but a group can also be
 * what excludes the user from a mailbox. Such a user joins {@link GroupName#UNKNOWN}, which keeps
 * the negative rights.
 */
record GroupRemoval(Rescue rescue, AccountId user, LoginName login) {

    /** The note that the rescue, and no login, has added that group. */
    private static final String KEPT_OUT = "kept out";

    void remove(GroupName group) {
        if (!isInUnknown() && excludes(group)) {
            rescue.here().later().note(user, KEPT_OUT);
            rescue.groups().add(GroupName.UNKNOWN, login);
        }
        rescue.groups().remove(group, login);
    }

    /** The line that ends the negative rights that {@link #remove} has kept. */
    Optional<LostChange> remainder(Set<GroupName> groups) {
        if (!groups.contains(GroupName.UNKNOWN) || !rescue.changedHere(user).contains(KEPT_OUT)) {
            return Optional.empty();
        }
        return Optional.of(
                LostChange.command("group remove", GroupName.UNKNOWN.value(), login)
                        .doubted(
                                "it opens mailboxes from which a former group has excluded the user"));
    }

    private boolean isInUnknown() {
        return rescue.groups().recorded(user).contains(GroupName.UNKNOWN);
    }

    private boolean excludes(GroupName group) {
        return new Exclusions(rescue.node().core().identifiers(), rescue.node().owners())
                .restOn(group, user);
    }
}
