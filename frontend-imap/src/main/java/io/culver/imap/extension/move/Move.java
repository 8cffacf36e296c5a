package io.culver.imap.extension.move;

import static io.culver.imap.protocol.Signature.Trait.MESSAGE_SET;

import io.culver.imap.base.CopyArguments;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.CopyUid;
import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.MessageLimit;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.Status;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.CopyResult;
import io.culver.model.UidSet;

/** MOVE and UID MOVE. RFC 6851 */
final class Move implements Command.Selected<CopyArguments> {

    @Override
    public Signature signature() {
        return Signature.of("MOVE", MESSAGE_SET);
    }

    /** {@code move = "MOVE" SP sequence-set SP mailbox} RFC 6851 §5 */
    @Override
    public CopyArguments parse(ArgumentReader in) {
        return CopyArguments.parse(in);
    }

    @Override
    public Reply run(CopyArguments request, State.Selected selected, Responder out) {
        if (selected.isReadOnly()) {
            return Reply.no(Code.READ_ONLY, "Mailbox is read-only");
        }
        MailboxView view = selected.view();
        MessageLimit limit = selected.session().messageLimit();
        UidSet uids = limit.truncate(view.resolve(request.messages()), view, out);
        CopyResult moved =
                selected.session()
                        .await(out, () -> selected.mailbox().move(uids, request.target()));
        if (!moved.sourceUids().isEmpty()) {
            // COPYUID comes before the EXPUNGEs. RFC 6851 §4.3
            if (selected.account().showsUids(request.target())) {
                out.send(Status.ok(new CopyUid(moved), "Messages moved"));
            }
            view.expunge(moved.sourceUids(), out);
        }
        return selected.expunged(moved.sourceUids(), "MOVE completed");
    }
}
