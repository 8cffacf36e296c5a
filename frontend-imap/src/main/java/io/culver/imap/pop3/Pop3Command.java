package io.culver.imap.pop3;

import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.NoArguments;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature;
import io.culver.imap.wire.ArgumentReader;
import java.util.function.BiFunction;

/**
 * A command that is valid in all states.
 *
 * @param action carries it out; no such command has arguments
 */
record Pop3Command(String name, BiFunction<Session, Responder, Reply> action)
        implements Command.Any<NoArguments> {
    @Override
    public Signature signature() {
        return Signature.of(name);
    }

    @Override
    public NoArguments parse(ArgumentReader in) {
        return new NoArguments();
    }

    @Override
    public Reply run(NoArguments none, Session session, Responder out) {
        return action.apply(session, out);
    }
}
