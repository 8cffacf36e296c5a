package io.culver.perf.day;

import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/** The servers of one protocol, as a load balancer lists them. Thread-safe. */
public final class Addresses {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private volatile List<Endpoint> endpoints;

    /** A connection before its first octet. */
    record Opened(Socket socket, Endpoint server) {}

    Addresses(List<Endpoint> endpoints) {
        this.endpoints = List.copyOf(endpoints);
    }

    /** Replaces the list for new connections. Open ones stay. */
    public void set(List<Endpoint> replacement) {
        endpoints = List.copyOf(replacement);
    }

    public List<Endpoint> list() {
        return endpoints;
    }

    /**
     * Connects to the first server that accepts.
     *
     * @param turn selects the server to try first
     * @throws Setback a refusal, if none accepts
     */
    Opened open(int turn) throws Setback {
        List<Endpoint> candidates = endpoints;
        String problem = "no address";
        for (int i = 0; i < candidates.size(); i++) {
            Endpoint server = candidates.get(Math.floorMod(turn + i, candidates.size()));
            var socket = new Socket();
            try {
                socket.connect(
                        new InetSocketAddress(server.host(), server.port()),
                        Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(Math.toIntExact(ImapClient.TIMEOUT.toMillis()));
                return new Opened(socket, server);
            } catch (IOException e) {
                close(socket);
                problem = "cannot connect to " + server + ": " + Setback.reason(e);
            }
        }
        throw Setback.refused(problem);
    }

    static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // The connection is not needed any more.
        }
    }
}
