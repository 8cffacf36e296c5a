package io.culver.mailbox.domain;

import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.DataSize;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MailboxSnapshot;
import io.culver.model.MailboxStatus;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Rights;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.UidValidity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of one mailbox. Immutable.
 *
 * @param highestModSeq mod-sequence of the last change to its messages, UIDVALIDITY or annotations,
 *     or of its creation. RFC 7162 §3.1.2.1, §3.2
 * @param ownSeen empty if \Seen is common to all users
 */
public record MailboxState(
        MailboxId id,
        MailboxName name,
        UidValidity uidValidity,
        Uid uidNext,
        ModSeq highestModSeq,
        Keywords keywords,
        Optional<SpecialUse> use,
        Annotations annotations,
        AccessControlList acl,
        Optional<OwnSeen> ownSeen,
        Messages messages) {

    static MailboxState begin(NewMailbox it, ModSeq seq, AccessControlList acl) {
        return new MailboxState(
                it.id(),
                it.name(),
                it.uidValidity(),
                new Uid(1),
                seq,
                Keywords.NONE,
                it.use(),
                it.hasOwnSeen() ? Annotations.OWN_SEEN : Annotations.NONE,
                acl,
                it.hasOwnSeen() ? Optional.of(OwnSeen.begin(UidSet.EMPTY)) : Optional.empty(),
                Messages.NONE);
    }

    /**
     * The counters that STATUS returns.
     *
     * @param recentFrom first UID that is \Recent. RFC 3501 §2.3.2
     */
    public MailboxStatus status(Uid recentFrom) {
        long recent = 0;
        if (recentFrom.compareTo(uidNext) < 0) {
            UidSet candidates = UidSet.of(recentFrom, new Uid(Uid.MAX));
            recent =
                    messages.select(candidates).stream()
                            .mapToLong(it -> it.rows().cardinality())
                            .sum();
        }
        return new MailboxStatus(
                id,
                uidValidity,
                uidNext,
                highestModSeq,
                messages.count(),
                recent,
                messages.unseen(),
                messages.deleted(),
                new DataSize(messages.octets()),
                new DataSize(messages.deletedOctets()));
    }

    /**
     * What SELECT returns.
     *
     * @param at the account's last change
     */
    public MailboxSnapshot snapshot(ModSeq at, Uid recentFrom) {
        return new MailboxSnapshot(
                at,
                name,
                status(recentFrom),
                messages.uids(),
                recentFrom,
                messages.firstUnseen(),
                announcedKeywords());
    }

    /** Programs offer new keywords only while this list has room. */
    List<Flag> announcedKeywords() {
        return (keywords.room() > 0 ? keywords : keywords.usedBy(messages)).toList();
    }

    /**
     * Logs before 0.6 never have too many keywords, so they lead to the same states. An append
     * drops none, as an {@link Outline} must give the same result.
     */
    private MailboxState withoutSpareKeywords() {
        return keywords.room() >= 0
                ? this
                : with(uidNext, highestModSeq, keywords.usedBy(messages), messages);
    }

    MailboxState renamed(MailboxName to) {
        return new MailboxState(
                id,
                to,
                uidValidity,
                uidNext,
                highestModSeq,
                keywords,
                use,
                annotations,
                acl,
                ownSeen,
                messages);
    }

    /** All annotations as GETMETADATA returns them, including the special use. RFC 6154 §4 */
    public Annotations allAnnotations() {
        return annotations.with(
                use.map(it -> Octets.ofAscii(it.attribute()))
                        .map(value -> Map.of(AnnotationName.SPECIAL_USE, Optional.of(value)))
                        .orElse(Map.of()));
    }

    MailboxState with(UidValidity other, ModSeq seq) {
        return new MailboxState(
                id, name, other, uidNext, seq, keywords, use, annotations, acl, ownSeen, messages);
    }

    /** {@link AnnotationName#SHARED_SEEN} decides whether each user has a \Seen of their own. */
    MailboxState with(Annotations others, ModSeq seq) {
        Optional<OwnSeen> seen = Optional.empty();
        Messages marked = messages;
        if (others.haveOwnSeen()) {
            seen = ownSeen.or(() -> Optional.of(OwnSeen.begin(messages.seen())));
        } else if (ownSeen.isPresent()) {
            // For some users, the flags of these change.
            UidSet changed = ownSeen.get().otherThan(messages.seen());
            marked = messages.with(changed, new FlagChange.Add(Flags.NONE), seq);
        }
        return new MailboxState(
                id, name, uidValidity, uidNext, seq, keywords, use, others, acl, seen, marked);
    }

    private MailboxState with(OwnSeen seen) {
        return new MailboxState(
                id,
                name,
                uidValidity,
                uidNext,
                highestModSeq,
                keywords,
                use,
                annotations,
                acl,
                Optional.of(seen),
                messages);
    }

    /** The mailbox as a user sees it: with their own \Seen, if each has one. */
    public MailboxState as(Actor actor) {
        return actor instanceof Actor.Guest(var user, _, _, _) && ownSeen.isPresent()
                ? with(messages.withSeen(ownSeen.get().of(user)))
                : this;
    }

    /**
     * After messages were moved here, with all flags: each user has seen those that they had seen.
     *
     * @param before the mailbox where they were
     * @param uids of the messages there
     * @param first of their UIDs here
     */
    MailboxState keepSeen(MailboxState before, UidSet uids, Uid first) {
        if (ownSeen.isEmpty()) {
            return this;
        }
        OwnSeen there = before.ownSeen.orElseGet(() -> OwnSeen.begin(before.messages.seen()));
        return with(ownSeen.get().plus(there, uids, first));
    }

    /** Makes \Seen of new messages that of the user who added them, if each has their own. */
    private MailboxState claimSeen(UidSet added, Stamp stamp) {
        if (ownSeen.isEmpty() || !(stamp.actor() instanceof Actor.Guest(var user, _, _, _))) {
            return this;
        }
        UidSet seen = messages.seen().intersect(added);
        var removal = new FlagChange.Remove(Flags.of(Flag.SEEN));
        OwnSeen own = ownSeen.get();
        return with(messages.with(seen, removal, stamp.seq()))
                .with(own.with(user, own.of(user).union(seen)));
    }

    MailboxState with(AccessControlList other) {
        return new MailboxState(
                id,
                name,
                uidValidity,
                uidNext,
                highestModSeq,
                keywords,
                use,
                annotations,
                other,
                ownSeen,
                messages);
    }

    MailboxState with(Optional<SpecialUse> other, ModSeq seq) {
        return new MailboxState(
                id,
                name,
                uidValidity,
                uidNext,
                seq,
                keywords,
                other,
                annotations,
                acl,
                ownSeen,
                messages);
    }

    MailboxState append(List<NewMessage> added, Uid first, Stamp stamp) {
        Keywords all =
                keywords.plus(added.stream().mapMulti((it, flags) -> it.flags().forEach(flags)));
        return with(first.plus(added.size()), stamp.seq(), all, messages.plus(added, first, stamp))
                .claimSeen(UidSet.of(first, first.plus(added.size() - 1L)), stamp);
    }

    MailboxState append(List<SelectedRows> copied, long count, Uid first, Stamp stamp) {
        Keywords all = keywords.plus(flagsOf(copied));
        return with(first.plus(count), stamp.seq(), all, messages.plus(copied, first, stamp, all))
                .withoutSpareKeywords()
                .claimSeen(UidSet.of(first, first.plus(count - 1)), stamp);
    }

    /** The flags of these messages, in the order of the messages. */
    static Stream<Flag> flagsOf(List<SelectedRows> rows) {
        return rows.stream().flatMap(SelectedRows::flags).flatMap(Flags::stream);
    }

    MailboxState mark(UidSet uids, FlagChange change, Stamp stamp) {
        return stamp.actor() instanceof Actor.Guest(var user, _, _, _) && ownSeen.isPresent()
                ? mark(uids, change.exceptSeen(), stamp.seq()).markSeen(user, uids, change)
                : mark(uids, change, stamp.seq());
    }

    private MailboxState markSeen(AccountId user, UidSet uids, FlagChange change) {
        OwnSeen own = ownSeen.orElseThrow();
        UidSet before = own.of(user);
        if (change.applyTo(Flags.NONE).contains(Flag.SEEN)) {
            return with(own.with(user, before.union(uids)));
        }
        boolean staysSeen = change.applyTo(Flags.of(Flag.SEEN)).contains(Flag.SEEN);
        return staysSeen ? this : with(own.with(user, before.minus(uids)));
    }

    private MailboxState mark(UidSet uids, FlagChange change, ModSeq seq) {
        boolean isRemoval = change instanceof FlagChange.Remove;
        Keywords all = isRemoval ? keywords : keywords.plus(change.flags().stream());
        return with(uidNext, seq, all, messages.with(uids, change, seq)).withoutSpareKeywords();
    }

    MailboxState skip(long uids, ModSeq seq) {
        return with(uidNext.plus(uids), seq, keywords, messages.restamped(seq));
    }

    MailboxState expunge(UidSet uids, ModSeq seq) {
        return with(uidNext, seq, keywords, messages.without(uids, seq)).withoutSpareKeywords();
    }

    /** This mailbox with the messages that a checkpoint stores separately. */
    public MailboxState with(Messages stored) {
        return with(uidNext, highestModSeq, keywords, stored);
    }

    private MailboxState with(Uid next, ModSeq seq, Keywords words, Messages others) {
        return new MailboxState(
                id, name, uidValidity, next, seq, words, use, annotations, acl, ownSeen, others);
    }

    /** What somebody may do here now. */
    public Rights rightsOf(Actor actor) {
        return acl().rightsOf(actor, id());
    }
}
