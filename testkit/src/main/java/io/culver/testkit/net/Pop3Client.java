package io.culver.testkit.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;

/** A strict client of POP3: lines of responses must end in CRLF. RFC 1939 */
public final class Pop3Client implements AutoCloseable {
    /** What {@link #reply} returns after the server has closed the connection. */
    public static final String CLOSED = "(closed)";

    private Socket socket;
    private InputStream in;
    private final byte[] buffer = new byte[64 * 1024];
    private int at;
    private int end;

    /** Uses an open connection, and reads the greeting. */
    public Pop3Client(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(120_000);
        socket.setTcpNoDelay(true);
        in = socket.getInputStream();
        ok(reply());
    }

    public static Pop3Client connect(InetSocketAddress server) throws IOException {
        return new Pop3Client(new Socket(server.getAddress(), server.getPort()));
    }

    /** Begins with TLS, accepting any certificate. */
    public static Pop3Client connectTls(InetSocketAddress server) throws IOException {
        return new Pop3Client(TrustAll.encrypt(new Socket(server.getAddress(), server.getPort())));
    }

    /** Begins TLS after STLS, accepting any certificate. */
    public void encrypt() throws IOException {
        socket = TrustAll.encrypt(socket);
        in = socket.getInputStream();
    }

    public Pop3Client logIn(String user, String password) throws IOException {
        ok(command("USER " + user));
        ok(command("PASS " + password));
        return this;
    }

    /** Sends commands at once, in UTF-8. */
    public void send(String... commands) throws IOException {
        socket.getOutputStream().write((String.join("\r\n", commands) + "\r\n").getBytes(UTF_8));
    }

    /** Sends a command, and returns the first line of its response. */
    @CanIgnoreReturnValue
    public String command(String command) throws IOException {
        send(command);
        return reply();
    }

    /** Sends a command that must succeed with several lines, and returns these. */
    @CanIgnoreReturnValue
    public List<String> lines(String command) throws IOException {
        send(command);
        return new String(octets(), ISO_8859_1).lines().toList();
    }

    /** The first line of the next response; {@link #CLOSED} at the end. */
    public String reply() throws IOException {
        var line = new ByteArrayOutputStream();
        if (!readLine(line)) {
            return CLOSED;
        }
        String text = line.toString(ISO_8859_1);
        if (!text.endsWith("\r\n")) {
            throw new IOException("a response ends without CRLF: " + text);
        }
        return text.substring(0, text.length() - 2);
    }

    /** Reads a positive response of several lines, and returns them without their added dots. */
    public byte[] octets() throws IOException {
        ok(reply());
        var all = new ByteArrayOutputStream();
        while (hasMore()) {
            if (buffer[at] == '.') {
                at++;
                if (hasMore() && buffer[at] == '\r' && reply().isEmpty()) {
                    return all.toByteArray();
                }
            }
            var _ = readLine(all);
        }
        throw new EOFException("the response has no end");
    }

    private boolean readLine(ByteArrayOutputStream line) throws IOException {
        while (hasMore()) {
            int first = at;
            while (at < end && buffer[at] != '\n') {
                at++;
            }
            boolean isWhole = at < end;
            at += isWhole ? 1 : 0;
            line.write(buffer, first, at - first);
            if (isWhole) {
                return true;
            }
        }
        return false;
    }

    private boolean hasMore() throws IOException {
        if (at == end) {
            at = 0;
            end = Math.max(0, in.read(buffer));
        }
        return at < end;
    }

    @CanIgnoreReturnValue
    private static String ok(String reply) throws IOException {
        if (!reply.startsWith("+OK")) {
            throw new IOException("expected +OK, received: " + reply);
        }
        return reply;
    }

    /**
     * Sends the {@code C:} lines, and compares the server's lines with the {@code S:} lines, of
     * which the beginning is enough.
     */
    public void play(String session) throws IOException {
        for (String line : session.lines().toList()) {
            String text = line.length() > 3 ? line.substring(3) : "";
            if (line.startsWith("C:")) {
                send(text);
                continue;
            }
            String reply = reply();
            if (!reply.startsWith(text)) {
                throw new AssertionError("expected: " + text + ", received: " + reply);
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
