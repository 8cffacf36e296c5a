package io.culver.imap.session;

import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.NotificationPolicy;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.ResponseOptions;
import io.culver.imap.protocol.State;
import io.culver.imap.store.OpenMailbox;
import io.culver.model.Flag;
import io.culver.model.FlagsOf;
import io.culver.model.MailboxDelta;
import io.culver.model.ModSeq;
import io.culver.model.Rights;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.log.ChangeLine;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Announces the changes to the selected mailbox. RFC 9051 §5.2, §7.5.1 */
final class Announcer {

    private Announcer() {}

    /**
     * Sends the changes since the last call, except those that NOTIFY excludes.
     *
     * @param mayExpunge whether EXPUNGE may be sent; if not, it is held for a later call
     * @param refreshes whether to read from the store even if no change is expected
     * @return false if the mailbox was deleted or has another UIDVALIDITY
     */
    static boolean announce(
            State.Selected selected, boolean mayExpunge, boolean refreshes, Responder out) {
        MailboxView view = selected.view();
        if (!selected.session().notifications().includesMessages()) {
            return true;
        }
        OpenMailbox mailbox = selected.mailbox();
        // Also if later changes are known: only these have the session's claim of \Recent.
        if (!apply(mailbox::takeAttachedChanges, selected, out)) {
            return false;
        }
        if ((refreshes || view.sync().isBehind())
                && !apply(() -> Optional.of(changes(mailbox, view, refreshes)), selected, out)) {
            return false;
        }
        if (mayExpunge) {
            view.expungeHeld(out);
        }
        return true;
    }

    /** Reads changes, which may change the rights, and sends them. False if the mailbox is gone. */
    private static boolean apply(
            Supplier<Optional<MailboxDelta>> read, State.Selected selected, Responder out) {
        MailboxView view = selected.view();
        ModSeq before = view.sync().announced();
        Rights rights = selected.rights();
        Optional<MailboxDelta> delta = read.get();
        if (delta.isEmpty()) {
            return true;
        }
        switch (delta.get()) {
            case MailboxDelta.Changed changed -> send(changed, selected, out);
            case MailboxDelta.Reset reset -> send(difference(reset, view), selected, out);
            case MailboxDelta.Gone() -> {
                return false;
            }
        }
        view.keywords().changeRights(rights, selected.rights(), out);
        if (view.sync().announced().isAfter(before)) {
            view.searches().update(selected, out);
            ChangeLine.of(selected.mailbox().account().id(), view.sync().announced())
                    .log("Client is up to date in its selected mailbox");
        }
        return true;
    }

    private static MailboxDelta changes(OpenMailbox mailbox, MailboxView view, boolean refreshes) {
        return refreshes
                ? mailbox.changesSince(view.sync().announced(), view.sync().ownChange())
                : mailbox.changesUpTo(
                        view.sync().announced(), view.sync().ownChange(), view.sync().expected());
    }

    private static void send(MailboxDelta.Changed changed, State.Selected selected, Responder out) {
        MailboxView view = selected.view();
        view.holdExpunges(changed.vanished());
        view.addMessages(changed.appeared(), changed.recentFrom(), out);
        view.keywords().replace(changed.keywords(), selected.rights(), out);
        NotificationPolicy policy = selected.session().notifications();
        // A client that uses mod-sequences must get all of them: RFC 7162 §3.2.4
        if (policy.includesFlags() || selected.session().responseOptions().showsModSeqs()) {
            for (FlagsOf flags : changed.flags()) {
                sendFlags(flags, changed.appeared(), selected, out);
                view.sync().sentOthersFlags();
            }
        }
        policy.sendNewMessages(changed, selected, out);
        view.sync().advance(changed.upTo(), changed.highest());
    }

    /** Sends no flags of new messages: clients fetch them together with everything else. */
    private static void sendFlags(
            FlagsOf change, UidSet appeared, State.Selected selected, Responder out) {
        MailboxView view = selected.view();
        ResponseOptions responseOptions = selected.session().responseOptions();
        for (Uid uid : change.uids().minus(appeared)) {
            if (!view.sync().hasSentFlags(change, uid)) {
                view.number(uid)
                        .map(number ->
                                responseOptions.flagsChanged(
                                        number,
                                        uid,
                                        change.flags(),
                                        view.isRecent(uid),
                                        change.modSeq()))
                        .ifPresent(out::send);
            }
        }
    }

    /** The changes by which the view differs from a complete snapshot. */
    private static MailboxDelta.Changed difference(MailboxDelta.Reset reset, MailboxView view) {
        UidSet now = reset.snapshot().uids();
        UidSet before = view.known(view.span());
        ModSeq since = view.sync().announced();
        List<FlagsOf> flags =
                reset.flags().stream().filter(each -> each.modSeq().isAfter(since)).toList();
        List<Flag> keywords = reset.snapshot().keywords();
        return new MailboxDelta.Changed(
                reset.snapshot().at(),
                reset.snapshot().status().highestModSeq(),
                before.minus(now),
                now.minus(before),
                reset.snapshot().recentFrom(),
                flags,
                keywords);
    }
}
