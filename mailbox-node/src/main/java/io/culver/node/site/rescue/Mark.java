package io.culver.node.site.rescue;

import io.culver.mailbox.domain.RescueMark;
import java.util.ArrayList;
import java.util.List;

/**
 * How far an account is rescued: the value of its {@link RescueMark}. Its fields are stored.
 *
 * @param revoked how many of the lost revocations of rights are repeated
 * @param last the last message that was handled
 * @param unreadable the messages up to there that the former primary could not send
 * @param renewed whether the rescue has given the account a new UIDVALIDITY
 */
public record Mark(int revoked, Place last, List<Place> unreadable, boolean renewed) {
    static final Mark NONE = new Mark(0, new Place(0, 0), List.of(), false);

    /** A message's mailbox id and UID at the former primary. */
    public record Place(long mailbox, long uid) {
        boolean isAfter(Place other) {
            return mailbox == other.mailbox ? uid > other.uid : mailbox > other.mailbox;
        }
    }

    boolean lacks(Place message) {
        return message.isAfter(last) || unreadable.contains(message);
    }

    Mark after(Place message, boolean isUnreadable) {
        List<Place> others = new ArrayList<>(unreadable);
        others.remove(message);
        if (isUnreadable) {
            others.add(message);
        }
        return new Mark(revoked, message.isAfter(last) ? message : last, others, renewed);
    }

    Mark afterRevoking(int count) {
        return new Mark(revoked + count, last, unreadable, renewed);
    }

    Mark afterRenewal() {
        return new Mark(revoked, last, unreadable, true);
    }
}
