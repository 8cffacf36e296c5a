package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.SharingLimits;
import io.culver.model.AccessControlList;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.MailException;
import io.culver.model.Rights;
import java.util.Optional;
import java.util.Set;

/** Decides requests for rights. Refuses by throwing {@link MailException}. RFC 4314 §3.1 */
final class AclDecisions {
    private final AccountState state;

    AclDecisions(AccountState state) {
        this.state = state;
    }

    Decision set(Request.SetAcl request) {
        MailboxState mailbox = state.requireMailbox(request.mailbox());
        AccessControlList before = mailbox.acl();
        AclIdentifier identifier = before.identifierFor(request.identifier(), request.isNegative());
        Rights present = before.rightsIn(identifier, request.isNegative());
        if (request.isNegative() && identifier instanceof AclIdentifier.User(var login, _)) {
            // A denial by name alone has applied to this user, too.
            present =
                    present.plus(
                            before.rightsIn(new AclIdentifier.User(login, Optional.empty()), true));
        }
        Rights next = request.change().applyTo(present);
        AclEntry entry = new AclEntry(identifier, request.isNegative(), next);
        AccessControlList after = before.with(entry);
        if (Set.copyOf(after.entries()).equals(Set.copyOf(before.entries()))) {
            return new Decision.Nothing(new Answer.Done(state.seq()));
        }
        int count = after.entries().size();
        if (count > before.entries().size()) {
            if (count > SharingLimits.ACL_ENTRIES) {
                throw MailboxLimit.ACL_ENTRIES.refusal();
            }
            requireRoom(state, 1);
        }
        return new Decision.Write(new Change.AclChanged(mailbox.id(), entry));
    }

    /** Refuses if the account would have too many entries. */
    static void requireRoom(AccountState state, long more) {
        if (more > 0 && state.aclEntries() + more > SharingLimits.ALL_ACL_ENTRIES) {
            throw MailboxLimit.ACL_ENTRIES.refusal();
        }
    }
}
