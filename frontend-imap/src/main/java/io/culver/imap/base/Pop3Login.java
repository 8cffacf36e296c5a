package io.culver.imap.base;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.LoginConfig;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.store.MailStore;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.Secret;
import io.culver.model.login.ProgramName;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * STLS, XCLIENT, USER, PASS and AUTH for POP3, with the same limits as in IMAP. RFC 1939 §7, RFC
 * 2595 §4, RFC 5034 §4
 */
public final class Pop3Login {
    /** Stands for the client's program in logs, lists of sessions and histories. */
    private static final String PROGRAM = ProgramName.POP3;

    private final LoginConfig config;
    private final Function<Consumer<Session>, Logins> logins;

    public Pop3Login(
            LoginConfig config,
            MailStore store,
            AdmissionControl admission,
            LimitHits hits,
            MeterRegistry meters) {
        this.config = config;
        this.logins = then -> new Logins(store, admission, hits, new LoginLog(meters), then);
    }

    /** The argument of USER, until PASS follows. */
    private record Named(String user) {}

    /**
     * Returns the commands.
     *
     * @param maildrop opens the mail of a user who has logged in, or logs them out and throws
     * @param listing responds to AUTH without an argument
     */
    public Extension opening(
            Consumer<Session> maildrop, BiFunction<Session, Responder, Reply> listing) {
        Logins all = logins.apply(maildrop);
        return grammar -> {
            grammar.capability("STLS", Session::canStartTls)
                    .capability(
                            "USER",
                            it -> config.acceptsPasswords() && (it.canLogIn() || it.isLoggedIn()))
                    .capability(Xclient.NAME, Session::mayNameClient)
                    .command(new StartTls("STLS"))
                    .command(new Xclient())
                    .command(new User(config, all))
                    .command(new Pass(config, all))
                    .command(new Auth(new Authenticate(grammar.mechanisms(), all), listing));
            config.add(new PlainMechanism(config), grammar);
            config.add(new LoginMechanism(config), grammar);
        };
    }

    /** Refuses before the client sends its password, if that would be refused. */
    private record User(LoginConfig config, Logins logins)
            implements Command.NotAuthenticated<String> {
        @Override
        public Signature signature() {
            return Signature.of("USER");
        }

        @Override
        public String parse(ArgumentReader in) {
            return in.restOfLine().strip();
        }

        @Override
        public Reply run(String user, State.NotAuthenticated state, Responder out) {
            if (!config.acceptsPasswords()) {
                return Reply.no(Code.CANNOT, "USER is disabled");
            }
            return logins.refusal("USER", user, state.session())
                    .orElseGet(() -> {
                        state.session().attach(new Named(user));
                        return Reply.ok("Send the password");
                    });
        }
    }

    private record Pass(LoginConfig config, Logins logins)
            implements Command.NotAuthenticated<Secret> {
        @Override
        public Signature signature() {
            return Signature.of("PASS");
        }

        /** Spaces are part of the password. RFC 1939 §7 */
        @Override
        public Secret parse(ArgumentReader in) {
            return in.passwordInLine();
        }

        @Override
        public Reply run(Secret password, State.NotAuthenticated state, Responder out) {
            Session session = state.session();
            Optional<Named> named = session.attached(Named.class);
            session.attach(null);
            if (named.isEmpty()) {
                return Reply.bad("Send USER first");
            }
            session.identify(PROGRAM);
            return logins.logIn(
                    "USER", PasswordClaim.of(named.get().user(), password, config), session, out);
        }
    }

    private record Auth(Authenticate authenticate, BiFunction<Session, Responder, Reply> listing)
            implements Command.NotAuthenticated<Auth.Request> {
        /**
         * @param login empty if the client asks for the mechanisms
         */
        record Request(Optional<Authenticate.Request> login) {}

        @Override
        public Signature signature() {
            return Signature.of("AUTH", Signature.Trait.LONG_BEFORE_LOGIN);
        }

        @Override
        public Request parse(ArgumentReader in) {
            boolean hasArgument = !in.isAtEnd() && !in.space().isAtEnd();
            return new Request(
                    hasArgument ? Optional.of(authenticate.arguments(in)) : Optional.empty());
        }

        @Override
        public Reply run(Request request, State.NotAuthenticated state, Responder out) {
            state.session().attach(null);
            state.session().identify(PROGRAM);
            return request.login()
                    .map(it -> authenticate.run(it, state, out))
                    .orElseGet(() -> listing.apply(state.session(), out));
        }
    }
}
