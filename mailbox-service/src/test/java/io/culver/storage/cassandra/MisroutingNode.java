package io.culver.storage.cassandra;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Stands before a ring of one node, and can give a statement the answer of an earlier one, as an
 * overloaded node of a faulty release does. The driver's own statements are left alone.
 */
final class MisroutingNode implements AutoCloseable {
    // Of a frame in version 4 of Cassandra's native protocol.
    private static final int HEADER = 9;
    private static final int STREAM_AT = 2;
    private static final int OPCODE_AT = 4;
    private static final int LENGTH_AT = 5;
    private static final byte QUERY = 0x07;
    private static final byte EXECUTE = 0x0A;
    private static final byte BATCH = 0x0D;

    private final InetSocketAddress node;
    private final ServerSocket listener =
            new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));

    private volatile byte[] last = {};
    private volatile Optional<byte[]> replacement = Optional.empty();

    MisroutingNode(InetSocketAddress node) throws IOException {
        this.node = node;
        Thread.startVirtualThread(this::accept);
    }

    InetSocketAddress address() {
        return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
    }

    /** The node's last answer to some statements. */
    byte[] answerTo(Runnable statements) {
        statements.run();
        return last;
    }

    /** From now on, statements are executed, but get this answer; or else their own again. */
    void answerWith(Optional<byte[]> answer) {
        replacement = answer;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket driver = listener.accept();
                var server = new Socket(node.getAddress(), node.getPort());
                Set<Short> streams = ConcurrentHashMap.newKeySet();
                Thread.startVirtualThread(() -> forward(driver, server, it -> note(it, streams)));
                Thread.startVirtualThread(() -> forward(server, driver, it -> answer(it, streams)));
            } catch (IOException _) {
                // This is closed.
            }
        }
    }

    private static byte[] note(byte[] request, Set<Short> streams) {
        byte opcode = request[OPCODE_AT];
        String text = new String(request, StandardCharsets.ISO_8859_1);
        boolean isDrivers = text.contains("system") || text.contains("USE ");
        if (opcode == EXECUTE || opcode == BATCH || (opcode == QUERY && !isDrivers)) {
            streams.add(streamOf(request));
        }
        return request;
    }

    private byte[] answer(byte[] own, Set<Short> streams) {
        if (!streams.remove(streamOf(own))) {
            return own;
        }
        last = own;
        byte[] sent = replacement.orElse(own).clone();
        ByteBuffer.wrap(sent).putShort(STREAM_AT, streamOf(own));
        return sent;
    }

    private static short streamOf(byte[] frame) {
        return ByteBuffer.wrap(frame).getShort(STREAM_AT);
    }

    private static void forward(Socket from, Socket to, UnaryOperator<byte[]> change) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            var in = new DataInputStream(from.getInputStream());
            while (true) {
                byte[] header = new byte[HEADER];
                in.readFully(header);
                int length = ByteBuffer.wrap(header).getInt(LENGTH_AT);
                byte[] frame = Arrays.copyOf(header, HEADER + length);
                in.readFully(frame, HEADER, length);
                to.getOutputStream().write(change.apply(frame));
            }
        } catch (IOException _) {
            // One side has closed; the other is closed, too.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
