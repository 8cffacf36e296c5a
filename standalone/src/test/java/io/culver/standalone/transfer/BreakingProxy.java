package io.culver.standalone.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** A TCP proxy that breaks connections to a server on purpose. */
final class BreakingProxy implements AutoCloseable {
    private static final int PIECE = 4096;

    private final ServerSocket listener;
    private final InetSocketAddress server;
    private final Supplier<Fuse> fuses;
    private final AtomicInteger connections = new AtomicInteger();

    private BreakingProxy(InetSocketAddress server, Supplier<Fuse> fuses) {
        this.server = server;
        this.fuses = fuses;
        try {
            this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().start(this::accept);
    }

    /** Decides whether a connection breaks instead of forwarding these octets. */
    private interface Fuse {
        boolean blows(byte[] piece, int length);
    }

    /** Breaks each connection after this many octets from the server. */
    static BreakingProxy after(InetSocketAddress server, long octets) {
        return new BreakingProxy(server, () -> counting(octets));
    }

    /** Breaks all connections for good after this many octets from the server in total. */
    static BreakingProxy forGoodAfter(InetSocketAddress server, long octets) {
        Fuse one = counting(octets);
        return new BreakingProxy(server, () -> one);
    }

    /** Breaks each connection as soon as the server has sent this text. */
    static BreakingProxy afterText(InetSocketAddress server, String text) {
        return new BreakingProxy(
                server,
                () -> {
                    StringBuilder sent = new StringBuilder();
                    return (piece, length) -> {
                        sent.append(new String(piece, 0, length, StandardCharsets.ISO_8859_1));
                        boolean isSent = sent.indexOf(text) >= 0;
                        sent.delete(0, Math.max(0, sent.length() - text.length()));
                        return isSent;
                    };
                });
    }

    private static Fuse counting(long octets) {
        long[] left = {octets};
        return (_, length) -> {
            synchronized (left) {
                left[0] -= length;
                return left[0] < 0;
            }
        };
    }

    int port() {
        return listener.getLocalPort();
    }

    int connections() {
        return connections.get();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                connections.incrementAndGet();
                Socket onward = new Socket(server.getAddress(), server.getPort());
                Fuse fuse = fuses.get();
                Thread.ofVirtual().start(() -> carry(client, onward, (_, _) -> false));
                Thread.ofVirtual().start(() -> carry(onward, client, fuse));
            } catch (IOException _) {
                // The proxy is closed, or the server is gone.
            }
        }
    }

    private static void carry(Socket from, Socket to, Fuse fuse) {
        byte[] piece = new byte[PIECE];
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            int length;
            while ((length = in.read(piece)) >= 0 && !fuse.blows(piece, length)) {
                out.write(piece, 0, length);
            }
        } catch (IOException _) {
            // One side has closed; the other is closed, too.
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
