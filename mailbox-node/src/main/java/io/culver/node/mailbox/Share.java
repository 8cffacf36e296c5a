package io.culver.node.mailbox;

import io.culver.mailbox.domain.MailboxState;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import java.util.List;
import java.util.Optional;

/**
 * An entry of a mailbox's access control list: for a user, for a group, or else for anyone.
 *
 * @param negative whether they lose these rights, even if other entries give them
 */
public record Share(
        MailboxName mailbox,
        Optional<LoginName> user,
        Optional<GroupName> group,
        boolean anyone,
        boolean negative,
        RightLetters rights) {
    static List<Share> allOf(MailboxState mailbox) {
        return mailbox.acl().entries().stream().map(it -> of(mailbox.name(), it)).toList();
    }

    private static Share of(MailboxName mailbox, AclEntry entry) {
        AclIdentifier whom = entry.identifier();
        return new Share(
                mailbox,
                whom instanceof AclIdentifier.User it ? Optional.of(it.login()) : Optional.empty(),
                whom instanceof AclIdentifier.Group it ? Optional.of(it.group()) : Optional.empty(),
                whom instanceof AclIdentifier.Anyone,
                entry.isNegative(),
                RightLetters.of(entry.rights()));
    }

    /** As {@link ShareMailbox} takes it. */
    public Grantee with() {
        String name =
                user.or(() -> group.map(GroupName::identifier))
                        .map(LoginName::value)
                        .orElse(AclIdentifier.ANYONE);
        return new Grantee((negative ? AclEntry.NEGATIVE : "") + name);
    }
}
