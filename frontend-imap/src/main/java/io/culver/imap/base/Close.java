package io.culver.imap.base;

import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.NoArguments;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Right;

/**
 * CLOSE: leaves the mailbox. Unless it is read-only, messages with \Deleted are removed first,
 * without EXPUNGE responses. RFC 9051 §6.4.1
 */
final class Close implements Command.Selected<NoArguments> {

    @Override
    public Signature signature() {
        return Signature.of("CLOSE");
    }

    @Override
    public NoArguments parse(ArgumentReader in) {
        return new NoArguments();
    }

    @Override
    public Reply run(NoArguments request, State.Selected selected, Responder out) {
        if (selected.rights().contains(Right.EXPUNGE)) {
            expunge(selected);
        }
        selected.session().enter(new State.Authenticated(selected.session(), selected.account()));
        return Reply.ok("CLOSE completed");
    }

    /** Without the right, which the user may just have lost, CLOSE expunges nothing. RFC 4314 §4 */
    private static void expunge(State.Selected selected) {
        try {
            selected.mailbox().expunge(selected.view().span());
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.PERMISSION_DENIED);
        }
    }
}
