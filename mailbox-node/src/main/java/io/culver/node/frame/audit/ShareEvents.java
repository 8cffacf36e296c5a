package io.culver.node.frame.audit;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccessControlList;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.Rights;
import io.culver.node.frame.audit.AccessTrail.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the rights that an entry gives or takes. */
public final class ShareEvents {
    private ShareEvents() {}

    public static List<AccessEvent> in(LogReceiver.Decided step) {
        if (!(step.change() instanceof Change.AclChanged(var id, var entry))) {
            return List.of();
        }
        MailboxState mailbox = step.before().requireMailbox(id);
        Rights before = rightsBefore(mailbox.acl(), entry);
        Rights added = entry.rights().minus(before);
        Rights removed = before.minus(entry.rights());
        // A user gains what a negative entry no longer denies.
        Rights gained = entry.isNegative() ? removed : added;
        Rights lost = entry.isNegative() ? added : removed;
        String name = mailbox.name().value();
        List<AccessEvent> events = new ArrayList<>();
        if (!lost.isEmpty()) {
            events.add(AccessEvent.of(Kind.SHARE_REMOVED, name).with(share(entry, lost)));
        }
        if (!gained.isEmpty()) {
            events.add(AccessEvent.of(Kind.SHARE_ADDED, name).with(share(entry, gained)));
        }
        return List.copyOf(events);
    }

    /**
     * A removal also ends the entry of a former holder of the name, whose rights a new holder never
     * had.
     */
    private static Rights rightsBefore(AccessControlList list, AclEntry entry) {
        if (!entry.rights().isEmpty()) {
            return list.rightsIn(entry.identifier(), entry.isNegative());
        }
        return list.entries().stream()
                .filter(it -> it.name().equals(entry.name()))
                .map(AclEntry::rights)
                .reduce(Rights.NONE, Rights::plus);
    }

    private static AccessEvent.SharedRights share(AclEntry entry, Rights rights) {
        AclIdentifier with = entry.identifier();
        return new AccessEvent.SharedRights(
                with instanceof AclIdentifier.User user
                        ? Optional.of(user.login())
                        : Optional.empty(),
                with instanceof AclIdentifier.Group(var group)
                        ? Optional.of(group)
                        : Optional.empty(),
                rights.toString());
    }
}
