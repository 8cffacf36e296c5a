package io.culver.faults.gray;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A relay between one caller and one server, which can be sick. Thread-safe. */
final class GrayLink implements AutoCloseable {
    private static final int PIECE_OCTETS = 64 * 1024;
    private static final int PIECES_UNDER_WAY = 1024;
    private static final int FRAME_HEADER = 9;
    private static final int TRICKLE_OCTETS = 200;
    private static final Duration TRICKLE_PAUSE = Duration.ofMillis(100);
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Duration BETWEEN_PAUSES = Duration.ofSeconds(15);
    private static final double LOST = 0.4;
    private static final Duration RETRANSMISSION = Duration.ofMillis(200);

    private final ServerSocket listener;
    private final InetSocketAddress target;
    private final boolean isGrpc;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Random random = new Random(1);
    private volatile Sickness sickness = Sickness.NONE;

    /** An empty one is the end. */
    private record Piece(ByteBuffer octets, long due) {}

    GrayLink(InetSocketAddress address, InetSocketAddress target, boolean isGrpc)
            throws IOException {
        listener = new ServerSocket(address.getPort(), 200, address.getAddress());
        this.target = target;
        this.isGrpc = isGrpc;
        Thread.startVirtualThread(this::accept);
    }

    static GrayLink before(InetSocketAddress target) throws IOException {
        return new GrayLink(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), target, false);
    }

    /** As {@code host:port}. */
    String address() {
        return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
    }

    /** Connections that have lost octets cannot go on, and are ended. */
    void set(Sickness next) {
        boolean hasLostOctets = sickness == Sickness.HANGING || sickness == Sickness.SILENT;
        sickness = next;
        if (hasLostOctets || next == Sickness.CUT) {
            sockets.forEach(this::end);
        }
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
            if (sickness != Sickness.CUT) {
                server.connect(target);
                carry(client, server, false);
                carry(server, client, true);
                return;
            }
        } catch (IOException _) {
            // The server is away, which the client learns by the end of its connection.
        }
        end(client);
        end(server);
    }

    private void carry(Socket from, Socket to, boolean isResponse) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Piece> pieces = new ArrayBlockingQueue<>(PIECES_UNDER_WAY);
        Thread reader = Thread.startVirtualThread(() -> read(from, pieces, isResponse));
        Thread.startVirtualThread(() -> {
            write(pieces, to);
            end(from);
            end(to);
            reader.interrupt();
        });
    }

    private void read(Socket from, BlockingQueue<Piece> pieces, boolean isResponse) {
        boolean hasFrames = isGrpc && isResponse;
        try {
            var in =
                    new DataInputStream(
                            new BufferedInputStream(from.getInputStream(), PIECE_OCTETS));
            while (true) {
                ByteBuffer octets = hasFrames ? readFrame(in) : readSome(in);
                boolean isOfCall = isResponse && (!hasFrames || octets.getInt(5) != 0);
                if (sickness != Sickness.SILENT && !(sickness == Sickness.HANGING && isOfCall)) {
                    pieces.put(new Piece(octets, System.nanoTime() + delay().toNanos()));
                }
            }
        } catch (IOException | InterruptedException _) {
            while (!pieces.offer(new Piece(ByteBuffer.allocate(0), 0))) {
                pieces.clear();
            }
        }
    }

    /** RFC 9113 §4.1 */
    private static ByteBuffer readFrame(DataInputStream in) throws IOException {
        var header = new byte[FRAME_HEADER];
        in.readFully(header);
        int length = ByteBuffer.wrap(header).getInt() >>> Byte.SIZE;
        byte[] frame = Arrays.copyOf(header, FRAME_HEADER + length);
        in.readFully(frame, FRAME_HEADER, length);
        return ByteBuffer.wrap(frame);
    }

    private static ByteBuffer readSome(DataInputStream in) throws IOException {
        int first = in.readUnsignedByte();
        var octets = new byte[1 + Math.min(in.available(), PIECE_OCTETS)];
        octets[0] = (byte) first;
        in.readFully(octets, 1, octets.length - 1);
        return ByteBuffer.wrap(octets);
    }

    private Duration delay() {
        return switch (sickness) {
            case SLOW -> Duration.ofMillis(500);
            case LATE -> Duration.ofSeconds(1);
            case PAUSING -> restOfPause();
            case LOSSY -> retransmissions();
            case NONE, TRICKLING, HANGING, SILENT, CUT -> Duration.ZERO;
        };
    }

    /** All links pause at the same time. */
    private static Duration restOfPause() {
        long elapsed = Math.floorMod(System.nanoTime(), BETWEEN_PAUSES.toNanos());
        return Duration.ofNanos(Math.max(0, PAUSE.toNanos() - elapsed));
    }

    private Duration retransmissions() {
        Duration all = Duration.ZERO;
        for (int losses = 0; losses < 5 && random.nextDouble() < LOST; losses++) {
            all = all.plus(RETRANSMISSION.multipliedBy(1L << losses));
        }
        return all;
    }

    private void write(BlockingQueue<Piece> pieces, Socket to) {
        try {
            for (Piece it = pieces.take(); it.octets.hasRemaining(); it = pieces.take()) {
                TimeUnit.NANOSECONDS.sleep(it.due - System.nanoTime());
                var octets = new byte[it.octets.remaining()];
                it.octets.get(octets);
                write(octets, to.getOutputStream());
            }
        } catch (IOException | InterruptedException _) {
            // The other side is gone.
        }
    }

    private void write(byte[] octets, OutputStream out) throws IOException, InterruptedException {
        int done = 0;
        while (done < octets.length && sickness == Sickness.TRICKLING) {
            int count = Math.min(TRICKLE_OCTETS, octets.length - done);
            TimeUnit.NANOSECONDS.sleep(TRICKLE_PAUSE.toNanos() * count / TRICKLE_OCTETS);
            out.write(octets, done, count);
            done += count;
        }
        out.write(octets, done, octets.length - done);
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
        set(Sickness.CUT);
    }
}
