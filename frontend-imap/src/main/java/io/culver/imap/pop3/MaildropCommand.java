package io.culver.imap.pop3;

import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import java.util.ArrayList;
import java.util.List;

/**
 * A command of the TRANSACTION state, whose arguments are numbers. RFC 1939 §5
 *
 * @param least the number of arguments that it needs
 * @param most the number of arguments that it takes
 */
record MaildropCommand(String name, int least, int most, Action action)
        implements Command.Authenticated<List<Long>> {
    /** Carries out the command. */
    @FunctionalInterface
    interface Action {
        Reply run(List<Long> arguments, Maildrop maildrop, Responder out);
    }

    @Override
    public Signature signature() {
        return Signature.of(name);
    }

    @Override
    public List<Long> parse(ArgumentReader in) {
        List<Long> numbers = new ArrayList<>(most);
        while (numbers.size() < least || (numbers.size() < most && !in.isAtEnd())) {
            numbers.add(in.space().number());
        }
        return numbers;
    }

    @Override
    public Reply run(List<Long> arguments, State.LoggedIn state, Responder out) {
        Maildrop maildrop = state.session().attached(Maildrop.class).orElseThrow();
        return maildrop.run(() -> action.run(arguments, maildrop, out));
    }
}
