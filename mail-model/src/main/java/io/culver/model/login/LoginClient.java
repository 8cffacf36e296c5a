package io.culver.model.login;

import java.net.InetAddress;

/**
 * The client that logs in, as the front end sees it.
 *
 * @param mechanism {@code LOGIN}, or the SASL mechanism
 * @param tls the version of TLS, such as {@code TLSv1.3}; {@code TLS} if an MTA does not report it;
 *     empty without TLS
 * @param program the name of the client's program, from its ID command; empty without one
 * @param isSending whether it logs in at an MTA to send mail; such a login opens no mail
 */
public record LoginClient(
        InetAddress address, String mechanism, String tls, String program, boolean isSending) {
    /** A client that opens mail. */
    public LoginClient(InetAddress address, String mechanism, String tls, String program) {
        this(address, mechanism, tls, program, false);
    }

    /** This client at an MTA. */
    public LoginClient sending() {
        return new LoginClient(address, mechanism, tls, program, true);
    }

    /** Whether the credential comes with each request, by a scheme of HTTP. */
    public boolean isOfHttp() {
        return mechanism.equals("BASIC") || mechanism.equals("BEARER");
    }
}
