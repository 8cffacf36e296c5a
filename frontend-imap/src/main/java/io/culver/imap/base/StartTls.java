package io.culver.imap.base;

import static io.culver.imap.protocol.Signature.Trait.CHANGES_TRANSPORT;

import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.NoArguments;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.Status;
import io.culver.imap.wire.ArgumentReader;

/** STARTTLS, which POP3 calls STLS. RFC 9051 §6.2.1, RFC 2595 §4 */
record StartTls(String name) implements Command.NotAuthenticated<NoArguments> {

    @Override
    public Signature signature() {
        return Signature.of(name, CHANGES_TRANSPORT);
    }

    @Override
    public NoArguments parse(ArgumentReader in) {
        return new NoArguments();
    }

    @Override
    public Reply run(NoArguments request, State.NotAuthenticated state, Responder out) {
        return state.session().canStartTls()
                ? new Reply.Finished(Status.ok("Begin TLS negotiation now"), Reply.Next.START_TLS)
                : Reply.bad(name + " is not available");
    }
}
