package io.culver.imap.base;

import static io.culver.imap.protocol.Signature.Trait.MESSAGE_SET;

import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.CopyUid;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.CopyResult;
import io.culver.model.UidSet;

/** COPY and UID COPY: all of the messages are copied, or none. RFC 9051 §6.4.7 */
final class Copy implements Command.Selected<CopyArguments> {

    @Override
    public Signature signature() {
        return Signature.of("COPY", MESSAGE_SET);
    }

    /** {@code copy = "COPY" SP sequence-set SP mailbox} RFC 9051 §9 */
    @Override
    public CopyArguments parse(ArgumentReader in) {
        return CopyArguments.parse(in);
    }

    @Override
    public Reply run(CopyArguments request, State.Selected selected, Responder out) {
        UidSet uids = selected.view().resolve(request.messages());
        selected.session().messageLimit().checkSave(uids, selected.view());
        CopyResult copied =
                selected.session()
                        .await(out, () -> selected.mailbox().copy(uids, request.target()));
        if (copied.sourceUids().isEmpty()) {
            return Reply.ok("No messages found");
        }
        return selected.account().showsUids(request.target())
                ? Reply.ok(new CopyUid(copied), "COPY completed")
                : Reply.ok("COPY completed");
    }
}
