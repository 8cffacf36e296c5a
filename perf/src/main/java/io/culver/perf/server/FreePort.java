package io.culver.perf.server;

import io.culver.testkit.net.ReservedPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Finds unused ports on loopback, which no connection takes before their server starts. */
public final class FreePort {
    private FreePort() {}

    public static InetSocketAddress next() {
        return new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), ReservedPort.next());
    }
}
