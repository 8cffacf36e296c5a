package io.culver.mailbox.domain;

import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.FlagsOf;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes what changed in a mailbox since a mod-sequence: the basis of synchronization. */
public final class MailboxChanges {
    private MailboxChanges() {}

    /**
     * The net changes after {@code since}. If the history does not reach back that far, a {@code
     * Reset} with all messages, and the flags of those that changed.
     *
     * @param own mod-sequence of a flag change that the caller's session made, which is left out
     * @param recentFrom first UID that is \Recent. RFC 3501 §2.3.2
     * @param actor for whom the changes are
     */
    public static MailboxDelta since(
            AccountState state,
            RecentChanges history,
            MailboxId id,
            ModSeq since,
            ModSeq own,
            Uid recentFrom,
            Actor actor) {
        Optional<MailboxState> found = state.mailbox(id).map(it -> it.as(actor));
        if (found.isEmpty() || state.lives().renewAfter(since)) {
            return new MailboxDelta.Gone();
        }
        MailboxState mailbox = found.get();
        List<FlagsOf> flags = flagsSince(mailbox.messages(), since);
        if (!mailbox.highestModSeq().isAfter(since)) {
            return changed(state, mailbox, UidSet.EMPTY, UidSet.EMPTY, recentFrom, flags);
        }
        if (!history.reachesBackTo(since)) {
            return new MailboxDelta.Reset(mailbox.snapshot(state.seq(), recentFrom), flags);
        }
        if (history.changesAfter(since).stream()
                .anyMatch(it -> it.change() instanceof Change.UidValidityRenewed)) {
            return new MailboxDelta.Gone(); // the caller's UIDs are no longer valid
        }
        MessageTraffic traffic = new MessageTraffic(id, mailbox.uidNext());
        history.changesAfter(since).forEach(it -> traffic.apply(it.change()));
        UidSet known = below(traffic.uidNext);
        UidSet later = UidSet.of(traffic.uidNext, new Uid(Uid.MAX));
        UidSet appeared = Messages.uidsOf(mailbox.messages().select(later));
        UidSet vanished = traffic.removed.build().intersect(known);
        List<RecentChanges.Committed> all = history.changesAfter(since);
        List<RecentChanges.Committed> visible = visibleTo(actor, mailbox, all);
        UidSet hidden = marked(id, all).minus(marked(id, visible)).intersect(known);
        List<FlagsOf> news =
                without(own, flags.stream().map(it -> it.minus(hidden)).toList(), id, visible);
        return changed(state, mailbox, vanished, appeared, recentFrom, news);
    }

    /** Without changes of a mailbox of which this user sees nothing: others' own \Seen. */
    static List<RecentChanges.Committed> visibleTo(
            Actor actor, MailboxState mailbox, List<RecentChanges.Committed> changes) {
        if (mailbox.ownSeen().isEmpty()
                || changes.stream().anyMatch(it -> isSeenSetting(it.change(), mailbox.id()))) {
            return changes;
        }
        return changes.stream().filter(it -> !isHidden(it, actor)).toList();
    }

    /** Whether this decides who sees changes of \Seen: earlier ones may be visible to others. */
    private static boolean isSeenSetting(Change change, MailboxId mailbox) {
        return change instanceof Change.MetadataChanged it
                && it.mailbox().equals(Optional.of(mailbox))
                && it.values().containsKey(AnnotationName.SHARED_SEEN);
    }

    private static boolean isHidden(RecentChanges.Committed it, Actor actor) {
        return it.change() instanceof Change.FlagsChanged marked
                && !marked.change().isReplacement()
                && marked.change().flags().equals(Flags.of(Flag.SEEN))
                && !it.actor().isSameAs(actor);
    }

    private static UidSet marked(MailboxId mailbox, List<RecentChanges.Committed> changes) {
        UidSet.Builder marked = UidSet.builder();
        for (RecentChanges.Committed committed : changes) {
            if (committed.change() instanceof Change.FlagsChanged it
                    && it.mailbox().equals(mailbox)) {
                marked.addAll(it.changed());
            }
        }
        return marked.build();
    }

    private static List<FlagsOf> without(
            ModSeq own,
            List<FlagsOf> flags,
            MailboxId mailbox,
            List<RecentChanges.Committed> changes) {
        UidSet.Builder others = UidSet.builder();
        for (RecentChanges.Committed committed : changes) {
            if (!committed.seq().equals(own)
                    && committed.change() instanceof Change.FlagsChanged it
                    && it.mailbox().equals(mailbox)) {
                others.addAll(it.changed());
            }
        }
        UidSet changedByOthers = others.build();
        return flags.stream()
                .map(it -> it.modSeq().equals(own) ? it.intersect(changedByOthers) : it)
                .filter(it -> !it.uids().isEmpty())
                .toList();
    }

    /**
     * Those of {@code uids} that were expunged after {@code since}, even if they were also appended
     * after it. If the history does not reach back that far, the result may also contain UIDs that
     * were expunged earlier or never used, which RFC 7162 §3.2.6 allows.
     */
    public static UidSet vanished(
            MailboxState mailbox, RecentChanges history, ModSeq since, UidSet uids) {
        if (!mailbox.highestModSeq().isAfter(since)) {
            return UidSet.EMPTY;
        }
        if (!history.reachesBackTo(since)) {
            UidSet assigned = below(mailbox.uidNext()).intersect(uids);
            UidSet maybeExpunged = mailbox.messages().possiblyExpungedSince(since);
            return assigned.intersect(maybeExpunged).minus(mailbox.messages().uids());
        }
        MessageTraffic traffic = new MessageTraffic(mailbox.id(), mailbox.uidNext());
        history.changesAfter(since).forEach(it -> traffic.apply(it.change()));
        return traffic.removed.build().intersect(uids);
    }

    /** Those of {@code uids} below {@code end} that no message has. */
    public static UidSet absentBelow(Uid end, MailboxState mailbox, UidSet uids) {
        return below(end).intersect(uids).minus(mailbox.messages().uids());
    }

    private static MailboxDelta.Changed changed(
            AccountState state,
            MailboxState mailbox,
            UidSet vanished,
            UidSet appeared,
            Uid recentFrom,
            List<FlagsOf> flags) {
        return new MailboxDelta.Changed(
                state.seq(),
                mailbox.highestModSeq(),
                vanished,
                appeared,
                recentFrom,
                flags,
                mailbox.announcedKeywords());
    }

    private static UidSet below(Uid uidNext) {
        return uidNext.value() == 1
                ? UidSet.EMPTY
                : UidSet.of(new Uid(1), new Uid(uidNext.value() - 1));
    }

    /** The messages that changed after {@code since}, grouped by flags and mod-sequence. */
    public static List<FlagsOf> flagsSince(Messages messages, ModSeq since) {
        Map<Marked, UidSet.Builder> groups = new LinkedHashMap<>();
        for (Segment segment : messages.segments()) {
            if (segment.maxModSeq().isAfter(since)) {
                collect(segment, since, groups);
            }
        }
        List<FlagsOf> flags = new ArrayList<>();
        groups.forEach((marked, uids) -> flags.add(marked.of(uids.build())));
        return flags;
    }

    private static void collect(Segment segment, ModSeq since, Map<Marked, UidSet.Builder> groups) {
        for (int row = 0; row < segment.count(); row++) {
            long modSeq = segment.rawModSeq(row);
            if (modSeq > since.value()) {
                groups.computeIfAbsent(
                                new Marked(segment.flags().get(row), modSeq), _ -> UidSet.builder())
                        .add(segment.uid(row));
            }
        }
    }

    private record Marked(Flags flags, long modSeq) {
        FlagsOf of(UidSet uids) {
            return new FlagsOf(uids, flags, new ModSeq(modSeq));
        }
    }

    /** Collects which messages were added to and expunged from one mailbox. */
    private static final class MessageTraffic {
        private final MailboxId mailbox;
        private final UidSet.Builder removed = UidSet.builder();

        /** UIDNEXT before the first of the changes. */
        private Uid uidNext;

        MessageTraffic(MailboxId mailbox, Uid uidNextNow) {
            this.mailbox = mailbox;
            this.uidNext = uidNextNow;
        }

        void apply(Change change) {
            switch (change) {
                case Change.MessagesAppended it -> added(it.mailbox(), it.first());
                case Change.MessageReplaced it -> {
                    expunged(it.mailbox(), UidSet.of(it.uid()));
                    apply(it.replacement());
                }
                case Change.MessagesExpunged it -> expunged(it.mailbox(), it.uids());
                case Change.MessagesCopied it -> added(it.target(), it.first());
                case Change.MessagesMoved it -> {
                    expunged(it.source(), it.sourceUids());
                    added(it.target(), it.first());
                }
                case Change.InboxEmptied it -> {
                    expunged(it.inbox(), it.uids());
                    added(it.created().getLast().id(), new Uid(1));
                }
                case Change.MailboxesCreated it -> created(it.created());
                case Change.MailboxesRenamed it -> created(it.created());
                case Change.MailboxDeleted _,
                        Change.Subscribed _,
                        Change.Unsubscribed _,
                        Change.FlagsChanged _,
                        Change.EmailIdsReserved _,
                        Change.UidValidityRenewed _,
                        Change.LifeBegun _,
                        Change.QuotaChanged _,
                        Change.MetadataChanged _,
                        Change.AclChanged _ -> {}
            }
        }

        private void created(List<NewMailbox> created) {
            created.forEach(it -> added(it.id(), new Uid(1)));
        }

        private void added(MailboxId at, Uid first) {
            if (at.equals(mailbox) && first.compareTo(uidNext) < 0) {
                uidNext = first;
            }
        }

        private void expunged(MailboxId from, UidSet uids) {
            if (from.equals(mailbox)) {
                removed.addAll(uids);
            }
        }
    }
}
