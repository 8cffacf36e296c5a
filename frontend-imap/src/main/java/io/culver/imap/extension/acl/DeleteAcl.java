package io.culver.imap.extension.acl;

import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.MailboxName;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import java.util.Optional;

/** DELETEACL: removes an identifier from a mailbox's ACL. RFC 4314 §3.2 */
final class DeleteAcl implements Command.Authenticated<DeleteAcl.Request> {

    record Request(MailboxName mailbox, WrittenIdentifier identifier) {}

    @Override
    public Signature signature() {
        return Signature.of("DELETEACL");
    }

    /** {@code deleteacl = "DELETEACL" SP mailbox SP identifier} RFC 4314 §7 */
    @Override
    public Request parse(ArgumentReader in) {
        MailboxName mailbox = in.space().mailbox();
        return new Request(mailbox, WrittenIdentifier.read(in.space()));
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        Optional<String> left =
                state.account()
                        .setAcl(
                                request.mailbox(),
                                request.identifier().normal(),
                                new RightsChange.Replace(Rights.NONE));
        return SetAcl.reply(left, "DELETEACL completed");
    }
}
