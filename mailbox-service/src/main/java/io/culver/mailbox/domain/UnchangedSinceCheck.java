package io.culver.mailbox.domain;

import io.culver.model.Actor;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.BitSet;
import java.util.List;

/**
 * The UNCHANGEDSINCE modifier of STORE: finds messages that changed after a mod-sequence. A message
 * has one mod-sequence for all its flags. If the history shows that other flags changed, but none
 * of those to be stored, the message passes. RFC 7162 §3.1.3, §3.1.12
 */
final class UnchangedSinceCheck {
    private final ModSeq since;
    private final FlagChange change;
    private final MailboxState mailbox;
    private final RecentChanges history;
    private final Actor actor;

    UnchangedSinceCheck(
            ModSeq since,
            FlagChange change,
            MailboxState mailbox,
            RecentChanges history,
            Actor actor) {
        this.since = since;
        this.change = change;
        this.mailbox = mailbox;
        this.history = history;
        this.actor = actor;
    }

    /** The UIDs that fail the test. */
    UidSet refused(List<SelectedRows> rows) {
        UidSet.Builder refused = UidSet.builder();
        for (SelectedRows it : rows) {
            refused.addAll(it.segment().uids(changed(it)));
        }
        UidSet changed = refused.build();
        return changed.isEmpty() || !isCoveredByHistory() ? changed : changed.intersect(touched());
    }

    private BitSet changed(SelectedRows selected) {
        Segment segment = selected.segment();
        BitSet changed = new BitSet(segment.count());
        selected.rows().stream()
                .filter(row -> segment.rawModSeq(row) > since.value())
                .filter(row -> !since.equals(ModSeq.ZERO) || hasOneOf(segment.flags().get(row)))
                .forEach(changed::set);
        return changed;
    }

    /**
     * UNCHANGEDSINCE 0 fails for every message that has one of the flags. System flags always
     * exist, set or not. RFC 7162 §3.1.3
     */
    private boolean hasOneOf(Flags flags) {
        return change.isReplacement()
                || change.flags().stream().anyMatch(it -> it.isSystem() || flags.contains(it));
    }

    private boolean isCoveredByHistory() {
        return !since.equals(ModSeq.ZERO) && history.reachesBackTo(since);
    }

    /** Messages that were appended, or of which one of the flags to be stored may have changed. */
    private UidSet touched() {
        UidSet.Builder touched = UidSet.builder();
        MailboxChanges.visibleTo(actor, mailbox, history.changesAfter(since))
                .forEach(it -> touched.addAll(touched(it.change())));
        return touched.build();
    }

    private UidSet touched(Change past) {
        return switch (past) {
            case Change.FlagsChanged it ->
                    concerns(it.change()) ? in(it.mailbox(), it.changed()) : UidSet.EMPTY;
            case Change.MessagesAppended it -> in(it.mailbox(), it.uids());
            case Change.MessageReplaced it -> touched(it.replacement());
            case Change.MessagesCopied it -> in(it.target(), it.targetUids());
            case Change.MessagesMoved it -> in(it.target(), it.targetUids());
            case Change.InboxEmptied it ->
                    in(it.created().getLast().id(), firstAsManyAs(it.uids()));
            case Change.MessagesExpunged _,
                    Change.MailboxesCreated _,
                    Change.MailboxDeleted _,
                    Change.MailboxesRenamed _,
                    Change.Subscribed _,
                    Change.Unsubscribed _,
                    Change.EmailIdsReserved _,
                    Change.UidValidityRenewed _,
                    Change.LifeBegun _,
                    Change.QuotaChanged _,
                    Change.MetadataChanged _,
                    Change.AclChanged _ ->
                    UidSet.EMPTY;
        };
    }

    private UidSet in(MailboxId where, UidSet uids) {
        return where.equals(mailbox.id()) ? uids : UidSet.EMPTY;
    }

    private static UidSet firstAsManyAs(UidSet moved) {
        return moved.isEmpty() ? moved : UidSet.of(new Uid(1), new Uid(moved.size()));
    }

    private boolean concerns(FlagChange past) {
        return change.isReplacement()
                || past.isReplacement()
                || past.flags().stream().anyMatch(this::isNamed);
    }

    private boolean isNamed(Flag flag) {
        return change.flags().contains(flag);
    }
}
