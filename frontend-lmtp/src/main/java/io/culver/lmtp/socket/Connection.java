package io.culver.lmtp.socket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.lmtp.limits.QuestionLimits;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A connection of an MTA. One thread reads; any may write. It may be idle for any time: Postfix
 * fails the next login after a connection was closed in the usual way.
 */
public final class Connection {
    private final SocketChannel channel;
    private final ByteBuffer received = ByteBuffer.allocate(QuestionLimits.RECEIVED).flip();
    private final Lock writing = new ReentrantLock();

    Connection(SocketChannel channel) {
        this.channel = channel;
    }

    /**
     * Received text.
     *
     * @param isCut whether it was too long, so that only its beginning was kept
     */
    public record Text(String value, boolean isCut) {}

    /** The address from which the MTA has connected; empty for a Unix socket. */
    public Optional<InetAddress> peer() throws IOException {
        return channel.getRemoteAddress() instanceof InetSocketAddress it
                ? Optional.of(it.getAddress())
                : Optional.empty();
    }

    /** Waits for the next octet, and leaves it unread; -1 at the end. */
    public int peek() throws IOException {
        if (!received.hasRemaining()) {
            channel.read(received.clear());
            received.flip();
        }
        return received.hasRemaining() ? received.get(received.position()) & 0xFF : -1;
    }

    /**
     * Reads an octet.
     *
     * @throws EOFException at the end, like the other methods that read
     */
    public int read() throws IOException {
        if (peek() < 0) {
            throw new EOFException("The connection ended within a request");
        }
        return received.get() & 0xFF;
    }

    /** Reads a line, and keeps at most {@code max} octets of it, without its LF or CRLF. */
    public Text readLine(int max) throws IOException {
        var kept = new ByteArrayOutputStream(128);
        boolean isCut = false;
        for (int octet = read(); octet != '\n'; octet = read()) {
            isCut = kept.size() == max;
            if (!isCut && (octet != '\r' || peek() != '\n')) {
                kept.write(octet);
            }
        }
        return new Text(kept.toString(UTF_8), isCut);
    }

    /** Reads {@code length} octets, and keeps at most {@code max} of them. */
    public Text readText(int length, int max) throws IOException {
        var kept = new ByteArrayOutputStream();
        for (int i = 0; i < length; i++) {
            int octet = read();
            if (i < max) {
                kept.write(octet);
            }
        }
        return new Text(kept.toString(UTF_8), length > max);
    }

    /**
     * Sends a text in one piece. If that fails, the connection is closed, which its reader notices.
     */
    public void write(String text) {
        ByteBuffer octets = ByteBuffer.wrap(text.getBytes(UTF_8));
        writing.lock();
        try {
            while (octets.hasRemaining()) {
                channel.write(octets);
            }
        } catch (IOException gone) {
            close();
        } finally {
            writing.unlock();
        }
    }

    /** Closes the connection so that the client's next write fails; Postfix then connects again. */
    public void reset() {
        try {
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        } catch (IOException closed) {
            // Nothing is left to reset.
        }
        close();
    }

    void close() {
        try {
            channel.close();
        } catch (IOException failed) {
            // The socket is released nevertheless.
        }
    }
}
