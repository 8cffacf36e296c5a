package io.culver.imap.extension.jmapaccess;

import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.NoArguments;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.login.Identity;
import java.util.Optional;

/** JMAPACCESS: names the JMAP session that has the same mail with the same ids. RFC 9698 */
public record JmapAccessExtension(Optional<String> sessionUrl) implements Extension {
    @Override
    public void extend(Grammar grammar) {
        sessionUrl.ifPresent(url ->
                grammar.capability("JMAPACCESS", JmapAccessExtension::canLogInToJmap)
                        .command(new GetJmapAccess(url)));
    }

    /**
     * JMAP takes each credential but a client certificate, and nobody acts for others there. RFC
     * 9698 §3
     */
    private static boolean canLogInToJmap(Session session) {
        if (!(session.state() instanceof State.LoggedIn user)) {
            return false;
        }
        Identity identity = user.account().identity();
        return !identity.credential().equals(Identity.CERTIFICATE)
                && identity.actingAccount().isEmpty();
    }

    /** {@code resp-jmapaccess = "JMAPACCESS" SP quoted} RFC 9698 §4 */
    private record GetJmapAccess(String url) implements Command.Authenticated<NoArguments> {
        @Override
        public Signature signature() {
            return Signature.of("GETJMAPACCESS");
        }

        @Override
        public NoArguments parse(ArgumentReader in) {
            return new NoArguments();
        }

        @Override
        public Reply run(NoArguments request, State.LoggedIn state, Responder out) {
            out.send(line -> line.atom("JMAPACCESS ").string(url));
            return Reply.ok("GETJMAPACCESS completed");
        }
    }
}
