package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.Entry;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.LoginName;
import io.culver.model.Origin;
import java.util.Optional;

/**
 * Who made a change.
 *
 * @param guest their account, if they used a mailbox of another user
 * @param guestName absent also if the guest has lost all rights since
 */
public record Author(Origin origin, Optional<AccountId> guest, Optional<LoginName> guestName) {
    /** What the sessions of one program have in common; an app password is one device's own. */
    record Device(Optional<AccountId> guest, String credential, String program) {}

    /** Absent unless a user's session made the change. */
    static Optional<Device> deviceOf(Entry entry) {
        return entry.origin() instanceof Origin.Login login
                ? Optional.of(
                        new Device(guestOf(entry), login.credential(), login.client().program()))
                : Optional.empty();
    }

    static Optional<AccountId> guestOf(Entry entry) {
        return entry.actor() instanceof Actor.Guest guest
                ? Optional.of(guest.account())
                : Optional.empty();
    }
}
