package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.Entry;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.Origin;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * What the changes of one device have in common. Two computers with the same program and password
 * differ in their address.
 *
 * @param origin without the session
 */
record Device(Optional<AccountId> guest, Origin origin) {
    static Device of(Entry entry) {
        if (entry.origin() instanceof Origin.Filter) {
            return new Device(Optional.empty(), new Origin.Filter(""));
        }
        return new Device(
                entry.actor() instanceof Actor.Guest it
                        ? Optional.of(it.account())
                        : Optional.empty(),
                entry.origin() instanceof Origin.Login it
                        ? new Origin.Login("", Instant.EPOCH, it.credential(), it.client())
                        : entry.origin());
    }

    /** Whether it is a command or the console, which make only few changes. */
    boolean isOperation() {
        return origin instanceof Origin.Operator;
    }

    /** Without the address, as {@code account missing} of version 0.4 told devices apart. */
    Device anywhere() {
        if (origin instanceof Origin.Login it) {
            var client = new Origin.Client(it.client().program(), Optional.empty());
            return new Device(guest, new Origin.Login("", Instant.EPOCH, it.credential(), client));
        }
        return new Device(guest, Origin.UNKNOWN);
    }

    /**
     * Written out, as Java does not inline the generated methods of records that are nested so
     * deeply.
     */
    @Override
    public boolean equals(Object other) {
        if (!(other instanceof Device that) || !guest.equals(that.guest)) {
            return false;
        }
        if (origin instanceof Origin.Login one && that.origin instanceof Origin.Login two) {
            return one.credential().equals(two.credential())
                    && one.client().program().equals(two.client().program())
                    && one.client().address().equals(two.client().address());
        }
        return origin.equals(that.origin);
    }

    @Override
    public int hashCode() {
        return origin instanceof Origin.Login it
                ? Objects.hash(guest, it.credential(), it.client().program(), it.client().address())
                : Objects.hash(guest, origin);
    }
}
