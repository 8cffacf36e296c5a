package io.culver.lmtp.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.lmtp.auth.Outcome.Kind;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.Sasl;
import io.culver.runtime.Waits;
import java.util.Base64;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One login, from its first response to its outcome. Its thread waits for the client, and for
 * delays.
 */
final class Login {
    private static final Logger log = LoggerFactory.getLogger(Login.class);

    private final AuthServer server;
    private final LoginClient client;
    private final UnaryOperator<String> challenges;
    private String user = "";

    /**
     * @param challenges sends a challenge, and waits for the response; both are in base64. Throws
     *     {@link EndedException} if none comes.
     */
    Login(AuthServer server, LoginClient client, UnaryOperator<String> challenges) {
        this.server = server;
        this.client = client;
        this.challenges = challenges;
    }

    /** Ends a login without a verdict on its credential. */
    static final class EndedException extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final Kind kind;

        /**
         * @param reason a fixed text, which the client may see
         */
        EndedException(Kind kind, String reason) {
            super(reason, null, false, false);
            this.kind = kind;
        }
    }

    /**
     * Runs the login. Never fails.
     *
     * @param initial the initial response in base64; Exim sends an empty text if there is none
     */
    Outcome run(String initial) {
        try {
            return check(claim(initial));
        } catch (EndedException ended) {
            return Outcome.of(ended.kind, user, String.valueOf(ended.getMessage()));
        } catch (MailException refusal) {
            return Outcome.of(kindOf(refusal), user, String.valueOf(refusal.getMessage()));
        } catch (RuntimeException fault) {
            log.atWarn()
                    .setCause(fault)
                    .log("Login not checked because of a fault; the user must try again");
            return Outcome.of(Kind.UNAVAILABLE, user, "Internal error");
        }
    }

    private static Kind kindOf(MailException refusal) {
        if (refusal.has(Cause.SUSPENDED_DOMAIN)) {
            return Kind.SUSPENDED;
        }
        return refusal.error() == MailError.AUTHENTICATION_FAILED ? Kind.FAILED : Kind.UNAVAILABLE;
    }

    private Sasl.Claim claim(String initial) {
        Sasl.Exchange exchange =
                server.sasl()
                        .begin(client, server.senders()::beginScram)
                        .orElseThrow(() ->
                                new EndedException(
                                        Kind.REFUSED, "Unsupported authentication mechanism"));
        String response = initial.isEmpty() ? challenge(exchange.firstChallenge()) : initial;
        while (true) { // each mechanism ends after two responses
            switch (exchange.respond(decode(response))) {
                case Sasl.Challenge(var text) -> response = challenge(text);
                case Sasl.Claim claim -> {
                    user = claim.user();
                    return claim;
                }
            }
        }
    }

    @CanIgnoreReturnValue
    private String challenge(String text) {
        return challenges.apply(Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
    }

    /** {@code =} stands for an empty response. RFC 4954 §4 */
    private static byte[] decode(String base64) {
        try {
            return Base64.getDecoder().decode(base64.equals("=") ? "" : base64);
        } catch (IllegalArgumentException malformed) {
            throw new EndedException(Kind.REFUSED, "Invalid base64 data");
        }
    }

    private Outcome check(Sasl.Claim claim) {
        Identity identity;
        try {
            identity = logIn(claim.request().get(), false);
        } catch (MailException refusal) {
            if (refusal.error() == MailError.AUTHENTICATION_FAILED) {
                claim.errorChallenge().ifPresent(this::reportError);
            }
            throw refusal;
        }
        claim.finalChallenge()
                .apply(identity)
                .ifPresent(text -> {
                    challenge(text);
                });
        return Outcome.of(identity);
    }

    private void reportError(String text) {
        try {
            challenge(text);
        } catch (EndedException _) {
            // The login has failed, whatever the client does.
        }
    }

    /**
     * A delayed password is checked even if the MTA has given up, as Postfix does after ten
     * seconds. If it is right, the user's next attempt does not wait.
     */
    private Identity logIn(LoginRequest request, boolean hasWaited) {
        return switch (server.senders().logIn(request, hasWaited)) {
            case Senders.Accepted(var identity) -> identity;
            case Senders.Held(var delay) when delay.isRejected() || hasWaited ->
                    throw new EndedException(Kind.REJECTED, "Too many attempts");
            case Senders.Held(var delay) -> {
                server.log().delayed();
                Waits.pause(delay.time());
                if (Thread.currentThread().isInterrupted()) {
                    throw new EndedException(Kind.ABANDONED, "The server is stopping");
                }
                yield logIn(request, true);
            }
        };
    }
}
