package io.culver.testkit.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A link between two machines: it forwards connections, and can be slow, cut, or lead elsewhere.
 * Thread-safe.
 */
public final class TcpLink implements AutoCloseable {
    private static final int PIECE_OCTETS = 64 * 1024;
    private static final int PIECES_UNDER_WAY = 1024;

    private final ServerSocket listener =
            new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile InetSocketAddress target;
    private volatile Duration roundTrip = Duration.ZERO;
    private volatile boolean isCut;

    /** An empty one is the end. */
    private record Piece(ByteBuffer octets, long due) {}

    public TcpLink(InetSocketAddress target) throws IOException {
        this.target = target;
        Thread.startVirtualThread(this::accept);
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
    }

    public void setRoundTrip(Duration time) {
        roundTrip = time;
    }

    /** Ends all connections. While it is cut, it ends new ones at once. */
    public void setCut(boolean is) {
        isCut = is;
        sockets.forEach(this::end);
    }

    /** Ends all connections, and leads new ones to this server. */
    public void leadTo(InetSocketAddress other) {
        target = other;
        setCut(false);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException _) {
                // The link is closed.
            }
        }
    }

    private void connect(Socket client) {
        var server = new Socket();
        sockets.addAll(List.of(client, server));
        try {
            if (!isCut) {
                server.connect(target);
                carry(client, server);
                carry(server, client);
                return;
            }
        } catch (IOException _) {
            // The server is away, which the client learns by the end of its connection.
        }
        end(client);
        end(server);
    }

    private void carry(Socket from, Socket to) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Piece> pieces = new ArrayBlockingQueue<>(PIECES_UNDER_WAY);
        Thread reader = Thread.startVirtualThread(() -> read(from, pieces));
        Thread.startVirtualThread(() -> {
            write(pieces, to);
            end(from);
            end(to);
            reader.interrupt();
        });
    }

    private void read(Socket from, BlockingQueue<Piece> pieces) {
        var buffer = new byte[PIECE_OCTETS];
        try {
            for (int length = 1; length > 0; ) {
                length = Math.max(0, from.getInputStream().read(buffer));
                pieces.put(
                        new Piece(
                                ByteBuffer.wrap(Arrays.copyOf(buffer, length)),
                                System.nanoTime() + roundTrip.toNanos() / 2));
            }
        } catch (IOException | InterruptedException _) {
            pieces.clear();
            pieces.add(new Piece(ByteBuffer.allocate(0), 0));
        }
    }

    private static void write(BlockingQueue<Piece> pieces, Socket to) {
        try {
            for (Piece it = pieces.take(); it.octets.hasRemaining(); it = pieces.take()) {
                TimeUnit.NANOSECONDS.sleep(it.due - System.nanoTime());
                Channels.newChannel(to.getOutputStream()).write(it.octets);
            }
        } catch (IOException | InterruptedException _) {
            // The other side is gone.
        }
    }

    private void end(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException _) {
            // Nothing is left to send.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        setCut(true);
    }
}
