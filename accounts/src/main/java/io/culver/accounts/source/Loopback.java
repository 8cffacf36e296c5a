package io.culver.accounts.source;

import java.util.Set;

/** This machine, to which a connection needs no TLS. */
public final class Loopback {
    private static final Set<String> NAMES = Set.of("localhost", "127.0.0.1", "::1", "[::1]");

    private Loopback() {}

    /** Whether a URL with this host stays on this machine. */
    public static boolean isHost(String host) {
        return NAMES.contains(host);
    }
}
