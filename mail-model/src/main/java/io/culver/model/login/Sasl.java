package io.culver.model.login;

import io.culver.model.LoginName;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The SASL mechanisms and the limits on wrong passwords. The IMAP front end provides them, and the
 * LMTP front end uses them to check logins for MTAs. RFC 4422
 */
public interface Sasl {
    /** The names of the accepted mechanisms. */
    List<String> mechanisms();

    /**
     * Begins an exchange by the client's mechanism; empty if that is not accepted.
     *
     * @param challenges begins a login by SCRAM
     */
    Optional<Exchange> begin(LoginClient client, Function<LoginName, ScramChallenge> challenges);

    /** Counts a user at an address: one that many share gets higher limits. */
    void loggedIn(InetAddress client, LoginName user);

    /** One run of a mechanism. */
    interface Exchange {
        /** The challenge for a client that sends no initial response. */
        String firstChallenge();

        /** Handles a response of the client. */
        Step respond(byte[] response);
    }

    /** What follows a response of the client. */
    sealed interface Step {}

    /** The client must send another response. */
    record Challenge(String text) implements Step {}

    /**
     * What a client sent to log in, not yet checked.
     *
     * @param user as the client wrote it; empty if it sent none
     * @param request fails with {@code AUTHENTICATION_FAILED} if nobody can log in with this
     * @param errorChallenge a last challenge before the login fails
     * @param finalChallenge a last challenge before it succeeds
     */
    record Claim(
            String user,
            Supplier<LoginRequest> request,
            Optional<String> errorChallenge,
            Function<Identity, Optional<String>> finalChallenge)
            implements Step {}
}
