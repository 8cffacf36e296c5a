package io.culver.imap.extension.namespace;

import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.NoArguments;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.NameForm;
import java.util.List;

/** NAMESPACE: the prefixes of personal, other users' and shared mailboxes. RFC 9051 §6.3.10 */
final class Namespace implements Command.Authenticated<NoArguments> {

    @Override
    public Signature signature() {
        return Signature.of("NAMESPACE");
    }

    @Override
    public NoArguments parse(ArgumentReader in) {
        return new NoArguments();
    }

    @Override
    public Reply run(NoArguments request, State.LoggedIn state, Responder out) {
        out.send(line -> {
            line.atom("NAMESPACE");
            NameForm names = line.names();
            for (String prefix :
                    List.of(
                            names.prefix(),
                            names.namespaces().otherUsers() + names.separator(),
                            names.namespaces().shared() + names.separator())) {
                line.atom(" ((").string(line.encoded(prefix)).space().separator().atom("))");
            }
        });
        return Reply.ok("NAMESPACE completed");
    }
}
