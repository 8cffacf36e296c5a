package io.culver.imap.base;

import static io.culver.imap.protocol.Signature.Trait.HOLDS_EXPUNGES;
import static io.culver.imap.protocol.Signature.Trait.MESSAGE_SET;

import io.culver.imap.base.search.ResultNumbers;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.MessageLimit;
import io.culver.imap.protocol.Registry;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.ResponseCode;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.StoreModifier;
import io.culver.imap.store.AfterStore;
import io.culver.imap.store.OpenMailbox;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.MessageSet;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.StoreResult;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** STORE and UID STORE. RFC 9051 §6.4.6, RFC 7162 §3.1.3 */
final class Store implements Command.Selected<Store.Request> {

    private final Registry<StoreModifier> modifiers;

    Store(Registry<StoreModifier> modifiers) {
        this.modifiers = modifiers;
    }

    /**
     * @param isUid whether the command is UID STORE
     * @param unchangedSince messages that changed after this mod-sequence are not modified
     * @param isSilent whether the client used FLAGS.SILENT
     */
    record Request(
            MessageSet messages,
            boolean isUid,
            Optional<ModSeq> unchangedSince,
            FlagChange change,
            boolean isSilent) {

        Request notSilent() {
            return new Request(messages, isUid, unchangedSince, change, false);
        }
    }

    @Override
    public Signature signature() {
        return Signature.of("STORE", MESSAGE_SET, HOLDS_EXPUNGES);
    }

    /**
     * {@code store = "STORE" SP sequence-set [SP "(" store-modifier *(SP store-modifier) ")"] SP
     * store-att-flags} RFC 9051 §9, RFC 4466 §3
     */
    @Override
    public Request parse(ArgumentReader in) {
        var messages = in.space().messageSet();
        Optional<ModSeq> unchangedSince = Optional.empty();
        if (in.space().isNext('(')) {
            unchangedSince =
                    modifiers.readEach(in, "store modifier", StoreModifier::parse).stream()
                            .min(Comparator.naturalOrder());
            in.space();
        }
        boolean isAdding = in.accept('+');
        boolean isRemoving = !isAdding && in.accept('-');
        String item = in.keyword();
        if (!item.equals("FLAGS") && !item.equals("FLAGS.SILENT")) {
            throw in.error("FLAGS or FLAGS.SILENT");
        }
        Flags flags = flags(in.space());
        return new Request(
                messages,
                in.isUid(),
                unchangedSince,
                isAdding
                        ? new FlagChange.Add(flags)
                        : isRemoving ? new FlagChange.Remove(flags) : new FlagChange.Replace(flags),
                item.endsWith(".SILENT"));
    }

    /** {@code flag-list / (flag *(SP flag))} */
    private static Flags flags(ArgumentReader in) {
        if (in.isNext('(')) {
            return in.flagList();
        }
        List<Flag> flags = new ArrayList<>();
        do {
            flags.add(in.flag());
        } while (in.accept(' '));
        return Flags.copyOf(flags);
    }

    @Override
    public Reply run(Request request, State.Selected selected, Responder out) {
        if (selected.isReadOnly()) {
            return Reply.no(Code.READ_ONLY, "Mailbox is read-only");
        }
        MailboxView view = selected.view();
        MessageLimit limit = selected.session().messageLimit();
        UidSet uids = limit.truncate(view.resolve(request.messages()), view, out);
        request.unchangedSince().ifPresent(_ -> selected.session().enableModSeqs(out));
        if (uids.isEmpty()) {
            return Reply.ok("STORE completed");
        }
        Request understood = view.sync().hasSentOthersFlags() ? request.notSilent() : request;
        return store(understood, uids, selected, out);
    }

    private static Reply store(
            Request request, UidSet uids, State.Selected selected, Responder out) {
        MailboxView view = selected.view();
        AfterStore.Rows shown = shownRows(request, selected);
        var next = new AfterStore(shown, selected.announcesAfter(), request.isSilent());
        OpenMailbox.Stored stored =
                selected.mailbox().store(uids, request.change(), request.unchangedSince(), next);
        StoreResult result = stored.result();
        if (!result.changed().isEmpty() && !(request.change() instanceof FlagChange.Remove)) {
            // The mailbox is not read-only, or STORE would have been refused.
            view.keywords().add(request.change().flags(), selected.rights(), out);
        }
        var responses = new StoreResponses(request.isSilent(), result, selected, out);
        stored.rows().ifPresent(responses::send);
        UidSet shownUids = shown == AfterStore.Rows.ALL ? uids : result.changed();
        boolean areSent =
                shown == AfterStore.Rows.NONE
                        || stored.rows().isPresent()
                        || send(shownUids, responses, selected);
        if (areSent) {
            markAnnounced(request, result, view);
        }
        UidSet refused = view.known(result.refused());
        if (refused.isEmpty()) {
            return Reply.ok("STORE completed");
        }
        var modified = ResultNumbers.of(refused, request.isUid(), view);
        ResponseCode code = line -> modified.writeSet(line.atom("MODIFIED "));
        return request.isUid() || !areSent || responses.count() == view.count(uids)
                ? Reply.ok(code, "Conditional STORE failed")
                : Reply.no(code, "Conditional STORE failed; some messages no longer exist");
    }

    /** The messages that get a FETCH response. RFC 7162 §3.1.3 */
    private static AfterStore.Rows shownRows(Request request, State.Selected selected) {
        if (!request.isSilent() || request.unchangedSince().isPresent()) {
            return AfterStore.Rows.ALL;
        }
        return selected.session().responseOptions().showsModSeqs()
                ? AfterStore.Rows.CHANGED
                : AfterStore.Rows.NONE;
    }

    /**
     * Reads the messages and sends their FETCH responses. If they cannot be read, STORE still
     * succeeds, because the flags are already changed. The client is notified of the change later,
     * as of changes by other sessions. RFC 9051 §7.1.2
     *
     * @return whether all responses were sent
     */
    private static boolean send(UidSet uids, StoreResponses responses, State.Selected selected) {
        try {
            selected.mailbox().rows(uids, responses::send);
            return true;
        } catch (MailException unread) {
            return false;
        }
    }

    /** The client knows of its own change, which need not be announced again. */
    private static void markAnnounced(Request request, StoreResult result, MailboxView view) {
        if (!request.isSilent()) {
            view.sync().sentFlags(result.changed(), result.modSeq());
        } else if (!result.changed().isEmpty()) {
            view.sync().ownChange(result.modSeq());
        }
    }
}
