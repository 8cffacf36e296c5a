package io.culver.node.feature.standby.rescue;

import io.culver.mailbox.domain.RescueMark;
import io.culver.model.MailboxId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * How far an account is rescued: the value of its {@link RescueMark}. Its fields are stored.
 *
 * @param revoked how many of the lost revocations of rights are repeated
 * @param last the last message that was handled
 * @param unreadable the messages up to there that the former primary could not send
 * @param renewed whether the rescue has given the account a new UIDVALIDITY
 * @param aside the ids of the mailboxes here that have got mail which was kept from other readers
 */
public record Mark(
        int revoked, Place last, List<Place> unreadable, boolean renewed, List<Long> aside) {
    static final Mark NONE = new Mark(0, new Place(0, 0), List.of(), false, List.of());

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
        return new Mark(revoked, message.isAfter(last) ? message : last, others, renewed, aside);
    }

    Mark afterRevoking(int count) {
        return new Mark(revoked + count, last, unreadable, renewed, aside);
    }

    Mark afterRenewal() {
        return new Mark(revoked, last, unreadable, true, aside);
    }

    Mark withMailAside(MailboxId target) {
        List<Long> all =
                Stream.concat(aside.stream(), Stream.of(target.value())).distinct().toList();
        return new Mark(revoked, last, unreadable, renewed, all);
    }
}
