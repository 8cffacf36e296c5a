package io.culver.imap.base;

import static io.culver.imap.protocol.Signature.Trait.LONG_BEFORE_LOGIN;

import io.culver.imap.protocol.Claim;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Exchange;
import io.culver.imap.protocol.Mechanism;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.WordMap;
import java.util.Optional;

/** AUTHENTICATE. RFC 9051 §6.2.2 */
final class Authenticate implements Command.NotAuthenticated<Authenticate.Request> {

    private final WordMap<Mechanism> mechanisms;
    private final Logins logins;

    Authenticate(WordMap<Mechanism> mechanisms, Logins logins) {
        this.mechanisms = mechanisms;
        this.logins = logins;
    }

    /**
     * @param mechanism empty if it is unknown
     * @param initial the initial response in base64; {@code =} stands for an empty one
     */
    record Request(Optional<Mechanism> mechanism, Optional<String> initial) {

        /** Leaves out the initial response, which may contain a password. */
        @Override
        public String toString() {
            return mechanism.map(Mechanism::name).orElse("unknown mechanism");
        }
    }

    @Override
    public Signature signature() {
        return Signature.of("AUTHENTICATE", LONG_BEFORE_LOGIN);
    }

    /** {@code authenticate = "AUTHENTICATE" SP auth-type [SP initial-resp]} RFC 9051 §9 */
    @Override
    public Request parse(ArgumentReader in) {
        return arguments(in.space());
    }

    /** Reads what follows the first space. */
    Request arguments(ArgumentReader in) {
        Optional<Mechanism> mechanism = in.keyword(mechanisms);
        return new Request(
                mechanism,
                in.isAtEnd()
                        ? Optional.empty()
                        : Optional.of(in.space().take(c -> c > ' ' && c < 0x7F, "base64")));
    }

    @Override
    public Reply run(Request request, State.NotAuthenticated state, Responder out) {
        if (request.mechanism().isEmpty()) {
            return unsupported();
        }
        Mechanism mechanism = request.mechanism().get();
        Session session = state.session();
        return logins.refusal(mechanism.name(), "", session)
                .orElseGet(() ->
                        mechanism.isOffered(session)
                                ? begin(mechanism, request.initial(), session, out)
                                : unsupported());
    }

    private static Reply unsupported() {
        return Reply.no(Code.CANNOT, "Unsupported authentication mechanism");
    }

    private Reply begin(
            Mechanism mechanism, Optional<String> initial, Session session, Responder out) {
        var responses = new Responses(mechanism.name(), mechanism.begin(session), session);
        return initial.map(text -> text.equals("=") ? "" : text)
                .map(text -> responses.handle(text, out))
                .orElseGet(() -> SaslResponse.to(responses.exchange.firstChallenge(), responses));
    }

    /** The client's responses in one exchange. */
    private final class Responses implements SaslResponse {

        private final String mechanism;
        private final Exchange exchange;
        private final Session session;

        Responses(String mechanism, Exchange exchange, Session session) {
            this.mechanism = mechanism;
            this.exchange = exchange;
            this.session = session;
        }

        @Override
        public Reply handle(String base64, Responder out) {
            return SaslResponse.decode(base64)
                    .map(response -> follow(exchange.respond(response), out))
                    .orElseGet(() -> Reply.bad("Invalid base64 data"));
        }

        private Reply follow(Exchange.Step step, Responder out) {
            return switch (step) {
                case Exchange.Challenge(var text) -> SaslResponse.to(text, this);
                case Claim claim -> logins.logIn(mechanism, claim, session, out);
            };
        }
    }
}
