package io.culver.imap.base;

import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.LoginConfig;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.Secret;

/** LOGIN. RFC 9051 §6.2.3 */
final class Login implements Command.NotAuthenticated<Login.Request> {

    private static final String NAME = "LOGIN";

    private final LoginConfig config;
    private final Logins logins;

    Login(LoginConfig config, Logins logins) {
        this.config = config;
        this.logins = logins;
    }

    record Request(String user, Secret password) {}

    @Override
    public Signature signature() {
        return Signature.of("LOGIN");
    }

    /** {@code login = "LOGIN" SP userid SP password} RFC 9051 §9 */
    @Override
    public Request parse(ArgumentReader in) {
        String user = in.space().anyText();
        return new Request(user, in.space().password());
    }

    @Override
    public Reply run(Request request, State.NotAuthenticated state, Responder out) {
        if (!config.acceptsPasswords()) {
            return Reply.no(Code.CANNOT, "LOGIN is disabled");
        }
        Session session = state.session();
        var claim = PasswordClaim.of(request.user(), request.password(), config);
        return logins.refusal(NAME, claim.user(), session)
                .orElseGet(() -> logins.logIn(NAME, claim, session, out));
    }
}
