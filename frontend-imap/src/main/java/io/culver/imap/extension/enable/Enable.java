package io.culver.imap.extension.enable;

import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Enableable;
import io.culver.imap.protocol.HighestModSeq;
import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.Registry;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.Status;
import io.culver.imap.wire.ArgumentReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** ENABLE: ignores unknown capabilities, and always sends ENABLED. RFC 5161 §3.1 */
final class Enable implements Command.Authenticated<Enable.Request> {

    private final Registry<Enableable> features;

    Enable(Registry<Enableable> features) {
        this.features = features;
    }

    record Request(List<String> names) {
        Request {
            names = List.copyOf(names);
        }
    }

    @Override
    public Signature signature() {
        return Signature.of("ENABLE");
    }

    /** {@code enable = "ENABLE" 1*(SP capability)} RFC 9051 §9 */
    @Override
    public Request parse(ArgumentReader in) {
        List<String> names = new ArrayList<>();
        do {
            names.add(in.space().keyword());
        } while (!in.isAtEnd());
        return new Request(names);
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        boolean showedModSeqs = state.session().responseOptions().showsModSeqs();
        List<Enableable> enabled =
                request.names().stream()
                        .map(features.byName()::find)
                        .flatMap(Optional::stream)
                        .filter(it -> it.isOffered(state.session()))
                        .filter(state.session()::enable)
                        .toList();
        out.send(line -> {
            line.atom("ENABLED");
            enabled.forEach(feature -> line.space().atom(feature.atom()));
        });
        if (state instanceof State.Selected selected) {
            adapt(selected, showedModSeqs, out);
        }
        return Reply.ok("ENABLE completed");
    }

    /**
     * Clients must not send ENABLE after SELECT, but some do, and servers may accept it. RFC 9051
     * §6.3.1
     */
    private static void adapt(State.Selected selected, boolean showedModSeqs, Responder out) {
        Session session = selected.session();
        MailboxView view = selected.view();
        if (session.responseOptions().showsModSeqs() && !showedModSeqs) {
            out.send(
                    Status.ok(new HighestModSeq(view.sync()::highest), "Highest")); // RFC 7162 §3.1
        }
        if (session.isRev2()) {
            view.dropRecent();
        }
        if (session.responseOptions().isUidOnly()) {
            view.searches().endThoseByNumber(out);
        }
    }
}
