package io.culver.standalone.command;

import io.culver.standalone.config.ConfigFile;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;

/** Gives the demo's console its address, which notices and login links need. */
final class DemoConsole {
    private static final String ADDRESS = "culver.console.address";
    private static final String PORT = "culver.http.port";

    private DemoConsole() {}

    /**
     * Adds the address to the keys, unless the user has set one. A mailbox node needs it before
     * HTTP listens, so this also replaces the port 0 with a free one.
     */
    static void addAddress(Map<String, Object> keys) {
        String port = value(keys, PORT);
        if (keys.containsKey(ADDRESS)
                || !Boolean.parseBoolean(value(keys, "culver.http.enabled"))
                || !port.matches("[0-9]{1,5}")) {
            return;
        }
        String own = value(keys, "culver.http.address");
        try {
            var host =
                    InetAddress.getByName(own.isEmpty() ? value(keys, "culver.imap.address") : own);
            Optional<String> site = site(host);
            if (site.isPresent()) {
                int given = Integer.parseInt(port);
                int chosen = given == 0 ? reservePort(host) : given;
                keys.put(PORT, chosen);
                keys.put(ADDRESS, site.get() + ":" + chosen);
            }
        } catch (IOException _) {
            // The server cannot listen there either, and its error names the key.
        }
    }

    private static String value(Map<String, Object> keys, String key) {
        return String.valueOf(keys.getOrDefault(key, ConfigFile.defaults().get(key)));
    }

    /** The key takes plain HTTP only for this machine, and no address of IPv6. */
    private static Optional<String> site(InetAddress host) {
        if (host.isAnyLocalAddress() || host.getHostAddress().equals("127.0.0.1")) {
            return Optional.of("http://127.0.0.1");
        }
        if (host instanceof Inet6Address) {
            return host.isLoopbackAddress() ? Optional.of("http://localhost") : Optional.empty();
        }
        return Optional.of("https://" + host.getHostAddress());
    }

    /**
     * Leaves a closed connection on a free port. While that is in TIME_WAIT, the system gives the
     * port to no listener that asks for any, such as the demo's others, but to one that names it.
     */
    private static int reservePort(InetAddress host) throws IOException {
        InetAddress reachable = host.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : host;
        try (var listener = new ServerSocket(0, 1, host);
                var _ = new Socket(reachable, listener.getLocalPort())) {
            listener.accept().close();
            return listener.getLocalPort();
        }
    }
}
