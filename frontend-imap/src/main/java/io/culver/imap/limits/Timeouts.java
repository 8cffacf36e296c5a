package io.culver.imap.limits;

import java.time.Duration;

/**
 * How long clients may take.
 *
 * @param clientHello the time from connecting to the first TLS message; also the time for the PROXY
 *     header of a load balancer, which comes before it
 * @param tlsHandshake the time for the rest of the handshake
 * @param login the time from connecting to logging in, whatever the client sends
 * @param autologout a client that sends no command for this time, or a little longer, is
 *     disconnected, except in IDLE and with NOTIFY. RFC 9051 §5.4
 * @param heartbeat the interval of responses to a client in IDLE
 * @param stall how long a client may stop reading, or pause while it sends a message
 * @param progress the interval of notices to a client that waits for a long command
 */
public record Timeouts(
        Duration clientHello,
        Duration tlsHandshake,
        Duration login,
        Duration autologout,
        Duration heartbeat,
        Duration stall,
        Duration progress) {

    public static final Timeouts STANDARD =
            new Timeouts(
                    FrontendLimits.TLS_CLIENT_HELLO,
                    FrontendLimits.TLS_HANDSHAKE,
                    FrontendLimits.LOGIN,
                    FrontendLimits.AUTOLOGOUT,
                    FrontendLimits.HEARTBEAT,
                    FrontendLimits.STALL,
                    FrontendLimits.PROGRESS);

    public Timeouts withHeartbeat(Duration interval) {
        return new Timeouts(
                clientHello, tlsHandshake, login, autologout, interval, stall, progress);
    }
}
