package io.culver.node.feature.bucket.domain;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Messages that are written to the buckets together: several in one object, or a large one in
 * several.
 *
 * @param since when it reached its stage
 * @param copies the number of buckets that have it; 0 if one has lost or damaged it
 * @param octets the size of its objects, with messages that have expired since
 * @param messages in the order of their email ids, and of their places
 */
public record Parcel(
        UUID id,
        Stage stage,
        Instant since,
        int copies,
        long octets,
        List<PackedMessage> messages) {
    public Parcel {
        messages = List.copyOf(messages);
    }

    /**
     * The life of a parcel. Only a return or a restore takes it back, to {@link #DELETING}. Labels
     * store the ordinal.
     */
    public enum Stage {
        /** It has a name, so that nobody deletes its objects. */
        PLANNED,
        /** The buckets have accepted it, and may still lose it. */
        WRITTEN,
        /** It was read back. Its messages still have their rows. */
        INSTALLED,
        /** Some rows may be deleted. */
        DELETING,
        /** All rows with octets are deleted. */
        ALONE,
        /** The metas are slim, too. Some may be so in the two stages before. */
        SLIM;

        public boolean isAlone() {
            return compareTo(ALONE) >= 0;
        }

        public boolean isInstalled() {
            return compareTo(INSTALLED) >= 0;
        }

        public boolean mayLackRows() {
            return compareTo(DELETING) >= 0;
        }
    }

    public static Parcel planned(UUID id, Instant now, List<EmailId> emails) {
        return new Parcel(
                id, Stage.PLANNED, now, 0, 0, emails.stream().map(PackedMessage::planned).toList());
    }

    public Parcel at(Stage next, Instant now) {
        return new Parcel(id, next, now, copies, octets, messages);
    }

    public Parcel withCopies(int count) {
        return new Parcel(id, stage, since, count, octets, messages);
    }

    public Parcel without(Predicate<EmailId> isGone) {
        return new Parcel(
                id,
                stage,
                since,
                copies,
                octets,
                messages.stream().filter(it -> !isGone.test(it.email())).toList());
    }

    public List<EmailId> emails() {
        return messages.stream().map(PackedMessage::email).toList();
    }

    /** The message that ends each of its objects, as far as it has not expired. */
    public Location last(AccountId account) {
        return new Location(account, this, messages.getLast());
    }

    /** Whether so much of it has expired that writing the rest again pays. */
    public boolean isSparse() {
        return (octets - messages.stream().mapToLong(PackedMessage::octets).sum())
                        * ObjectLimits.EXPIRED_SHARE
                >= octets;
    }
}
