package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMailbox;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.model.Actor;
import io.culver.model.FlagChange;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.List;

/** Visits what the entries of the past did to messages and mailboxes. */
public interface MailVisitor extends PastVisitor {
    /**
     * COPY, MOVE, or RENAME of INBOX.
     *
     * @param first the UID of the first message in the target; the others follow in their order
     */
    record Transfer(
            MailboxState source,
            UidSet uids,
            MailboxId target,
            MailboxName targetName,
            Uid first,
            boolean isMove) {
        public List<SelectedRows> rows() {
            return source.messages().select(uids);
        }
    }

    default void created(PastChange at, NewMailbox mailbox) {}

    /** The mailbox was deleted with its messages. */
    void deleted(PastChange at, MailboxState mailbox);

    /** The mailbox was renamed with all below it. */
    void renamed(PastChange at, MailboxName from, MailboxName to);

    void appended(PastChange at, MailboxState mailbox, Uid first, List<NewMessage> messages);

    void transferred(PastChange at, Transfer transfer);

    /** The change leaves out a guest's own \Seen, which is no flag of the messages. */
    default void flagged(PastChange at, MailboxState mailbox, UidSet uids, FlagChange change) {}

    void expunged(PastChange at, MailboxState mailbox, UidSet uids);

    /** The message was expunged for a new version, which was appended before. */
    default void replaced(PastChange at, MailboxState mailbox, Uid uid) {
        expunged(at, mailbox, UidSet.of(uid));
    }

    @Override
    default boolean visit(AccountState before, ModSeq seq, Entry entry) {
        visit(new PastChange(before, seq, entry), entry.change());
        return true;
    }

    private void visit(PastChange at, Change change) {
        AccountState before = at.before();
        switch (change) {
            case Change.MailboxesCreated it -> it.created().forEach(made -> created(at, made));
            case Change.MailboxDeleted it -> deleted(at, before.requireMailbox(it.mailbox()));
            case Change.MailboxesRenamed it -> {
                it.created().forEach(made -> created(at, made));
                renamed(at, it.from(), it.to());
            }
            case Change.InboxEmptied it -> {
                it.created().forEach(made -> created(at, made));
                NewMailbox to = it.created().getLast();
                MailboxState inbox = before.requireMailbox(it.inbox());
                transferred(
                        at, new Transfer(inbox, it.uids(), to.id(), to.name(), new Uid(1), true));
            }
            case Change.MessagesAppended it ->
                    appended(at, before.requireMailbox(it.mailbox()), it.first(), it.messages());
            case Change.MessageReplaced it -> {
                visit(at, it.replacement());
                replaced(at, before.requireMailbox(it.mailbox()), it.uid());
            }
            case Change.FlagsChanged it -> {
                MailboxState mailbox = before.requireMailbox(it.mailbox());
                boolean isOwnSeen =
                        at.entry().actor() instanceof Actor.Guest && mailbox.ownSeen().isPresent();
                flagged(
                        at,
                        mailbox,
                        it.changed(),
                        isOwnSeen ? it.change().exceptSeen() : it.change());
            }
            case Change.MessagesExpunged it ->
                    expunged(at, before.requireMailbox(it.mailbox()), it.uids());
            case Change.MessagesCopied it -> transferred(at, transfer(before, it, false));
            case Change.MessagesMoved it -> transferred(at, transfer(before, it.asCopied(), true));
            case Change.Subscribed _,
                    Change.Unsubscribed _,
                    Change.EmailIdsReserved _,
                    Change.UidValidityRenewed _,
                    Change.LifeBegun _,
                    Change.QuotaChanged _,
                    Change.MetadataChanged _,
                    Change.AclChanged _ -> {}
        }
    }

    private static Transfer transfer(
            AccountState before, Change.MessagesCopied it, boolean isMove) {
        return new Transfer(
                before.requireMailbox(it.source()),
                it.sourceUids(),
                it.target(),
                before.requireMailbox(it.target()).name(),
                it.first(),
                isMove);
    }
}
