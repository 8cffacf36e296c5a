package io.culver.perf.day;

import java.net.InetSocketAddress;

/** Where a server listens. The host is resolved for each connection. */
public record Endpoint(String host, int port, Encryption encryption) {
    /** When TLS begins. */
    public enum Encryption {
        NONE,
        STARTTLS,
        /** At once; IMAP only. RFC 8314 §3.2 */
        IMPLICIT
    }

    public static Endpoint plain(InetSocketAddress address) {
        return new Endpoint(address.getHostString(), address.getPort(), Encryption.NONE);
    }

    public static Endpoint tls(InetSocketAddress address) {
        return new Endpoint(address.getHostString(), address.getPort(), Encryption.IMPLICIT);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
