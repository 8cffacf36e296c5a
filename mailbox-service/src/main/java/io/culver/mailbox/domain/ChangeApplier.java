package io.culver.mailbox.domain;

import io.culver.model.AccessControlList;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Applies changes to an account's state. Changes are decided already, so nothing is checked or
 * refused here.
 */
final class ChangeApplier {
    private ChangeApplier() {}

    static AccountState apply(AccountState state, Change change, Stamp stamp) {
        ModSeq seq = stamp.seq();
        return switch (change) {
            case Change.MailboxesCreated it -> create(state, it.created(), seq);
            case Change.MailboxDeleted it -> state.without(state.require(it.mailbox()));
            case Change.MailboxesRenamed it ->
                    rename(create(state, it.created(), seq), it.from(), it.to());
            case Change.InboxEmptied it -> emptyInbox(create(state, it.created(), seq), it, stamp);
            case Change.Subscribed it -> state.subscribe(it.name());
            case Change.Unsubscribed it -> state.unsubscribe(it.name());
            case Change.MessagesAppended it ->
                    update(
                            state,
                            it.mailbox(),
                            box -> box.append(it.messages(), it.first(), stamp));
            case Change.MessageReplaced it ->
                    expunge(
                            apply(state, it.replacement(), stamp),
                            it.mailbox(),
                            UidSet.of(it.uid()),
                            seq);
            case Change.FlagsChanged it ->
                    update(state, it.mailbox(), box -> box.mark(it.changed(), it.change(), stamp));
            case Change.MessagesExpunged it -> expunge(state, it.mailbox(), it.uids(), seq);
            case Change.MessagesCopied it -> copy(state, it, stamp);
            case Change.MessagesMoved it ->
                    expunge(move(state, it.asCopied(), stamp), it.source(), it.sourceUids(), seq);
            case Change.EmailIdsReserved it ->
                    state.with(state.counters().after(it.first(), it.count()));
            case Change.UidValidityRenewed it -> renew(state, it, seq);
            case Change.LifeBegun it ->
                    skip(
                            renew(state.with(state.counters().after(it)), it.renewed(), seq),
                            it.skippedUids(),
                            seq);
            case Change.QuotaChanged it -> state.with(it.settings());
            case Change.MetadataChanged it -> annotate(state, it, seq);
            case Change.AclChanged it ->
                    update(state, it.mailbox(), box -> box.with(box.acl().with(it.entry())));
        };
    }

    private static AccountState create(AccountState before, List<NewMailbox> created, ModSeq seq) {
        AccountState state = before;
        for (NewMailbox it : created) {
            // New mailboxes inherit the list of their parent. RFC 4314 §4
            AccessControlList acl =
                    it.name()
                            .parent()
                            .flatMap(state::mailbox)
                            .map(MailboxState::acl)
                            .orElse(AccessControlList.NONE);
            state = state.with(MailboxState.begin(it, seq, acl)).with(state.counters().after(it));
        }
        return state;
    }

    private static AccountState skip(AccountState before, long uids, ModSeq seq) {
        AccountState state = before;
        if (uids > 0) {
            for (MailboxState it : before.mailboxes()) {
                state = state.with(it.skip(uids, seq));
            }
        }
        return state;
    }

    private static AccountState renew(
            AccountState before, Change.UidValidityRenewed it, ModSeq seq) {
        AccountState state = before.with(before.counters().after(it.uidValidity()));
        for (MailboxId mailbox : it.mailboxes()) {
            state = update(state, mailbox, box -> box.with(it.uidValidity(), seq));
        }
        return state;
    }

    private static AccountState rename(AccountState before, MailboxName from, MailboxName to) {
        AccountState state = renameOne(before, from, to);
        for (MailboxName below : before.namesBelow(from)) {
            state = renameOne(state, below, below.rebase(from, to));
        }
        return state;
    }

    private static AccountState renameOne(AccountState state, MailboxName from, MailboxName to) {
        MailboxState mailbox =
                state.mailbox(from).orElseThrow(() -> new IllegalStateException("no such name"));
        return state.without(mailbox).with(mailbox.renamed(to));
    }

    private static AccountState emptyInbox(
            AccountState state, Change.InboxEmptied it, Stamp stamp) {
        MailboxId target = it.created().getLast().id();
        Annotations kept = state.require(it.inbox()).annotations();
        AccountState annotated = update(state, target, box -> box.with(kept, stamp.seq()));
        if (it.uids().isEmpty()) {
            return annotated;
        }
        Uid first = new Uid(1);
        AccountState copied = copy(annotated, it.inbox(), it.uids(), target, first, stamp);
        MailboxState inbox = state.require(it.inbox());
        copied = update(copied, target, box -> box.keepSeen(inbox, it.uids(), first));
        return expunge(copied, it.inbox(), it.uids(), stamp.seq());
    }

    private static AccountState annotate(
            AccountState before, Change.MetadataChanged it, ModSeq seq) {
        if (it.mailbox().isEmpty()) {
            return before.with(before.annotations().with(it.values()));
        }
        MailboxId mailbox = it.mailbox().get();
        AccountState state =
                update(before, mailbox, box -> box.with(box.annotations().with(it.values()), seq));
        if (it.use().isEmpty()) {
            return state;
        }
        Change.NewUse now = it.use().get();
        if (now.former().isPresent()) {
            state = update(state, now.former().get(), box -> box.with(Optional.empty(), seq));
        }
        return update(state, mailbox, box -> box.with(now.use(), seq));
    }

    private static AccountState expunge(
            AccountState state, MailboxId mailbox, UidSet uids, ModSeq seq) {
        return update(state, mailbox, box -> box.expunge(uids, seq));
    }

    private static AccountState copy(
            AccountState state,
            MailboxId source,
            UidSet uids,
            MailboxId target,
            Uid first,
            Stamp stamp) {
        List<SelectedRows> rows = state.require(source).as(stamp.actor()).messages().select(uids);
        return update(state, target, box -> box.append(rows, uids.size(), first, stamp));
    }

    private static AccountState copy(AccountState before, Change.MessagesCopied it, Stamp stamp) {
        AccountState state =
                copy(before, it.source(), it.sourceUids(), it.target(), it.first(), stamp);
        if (it.missing().isEmpty()) {
            return state;
        }
        var rows = before.require(it.source()).messages().select(it.sourceUids());
        Flags copied = Flags.copyOf(MailboxState.flagsOf(rows).distinct().toList());
        var removal = new FlagChange.Remove(it.missing().changeable(copied));
        return update(state, it.target(), box -> box.mark(it.targetUids(), removal, stamp));
    }

    /** If each user has a \Seen of their own in the target, all keep theirs. */
    private static AccountState move(AccountState before, Change.MessagesCopied it, Stamp stamp) {
        if (before.require(it.target()).ownSeen().isEmpty()) {
            return copy(before, it, stamp);
        }
        var withSeen =
                new Change.MessagesCopied(
                        it.source(),
                        it.sourceUids(),
                        it.target(),
                        it.uidValidity(),
                        it.first(),
                        it.missing().minus(Rights.of(Right.SEEN)));
        MailboxState source = before.require(it.source());
        return update(
                copy(before, withSeen, stamp.asOwner()),
                it.target(),
                box -> box.keepSeen(source, it.sourceUids(), it.first()));
    }

    private static AccountState update(
            AccountState state, MailboxId mailbox, UnaryOperator<MailboxState> change) {
        return state.with(change.apply(state.require(mailbox)));
    }
}
