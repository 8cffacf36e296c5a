package io.culver.testkit.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;

/** An LMTP client that sends what a test wants. */
public final class LmtpClient implements AutoCloseable {
    /** What {@link #reply} returns after the server has closed the connection. */
    public static final String CLOSED = "(closed)";

    private Socket socket;
    private BufferedReader replies;

    public LmtpClient(InetSocketAddress server) throws IOException {
        this(new Socket(server.getAddress(), server.getPort()));
    }

    /** Uses an open connection. */
    public LmtpClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(120_000);
        replies = replies(socket);
    }

    private static BufferedReader replies(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    }

    /** Begins TLS, accepting any certificate. */
    public void encrypt() throws IOException {
        socket = TrustAll.encrypt(socket);
        replies = replies(socket);
    }

    /** Sends these characters as octets. */
    public void send(String octets) throws IOException {
        socket.getOutputStream().write(octets.getBytes(ISO_8859_1));
    }

    /** The next line; {@link #CLOSED} at the end. */
    public String reply() throws IOException {
        String line = replies.readLine();
        return line == null ? CLOSED : line;
    }

    /** Reads the greeting and begins a session. */
    public void greet() throws IOException {
        send("LHLO mx.example.org\r\n");
        while (!reply().startsWith("250 ")) {}
    }

    /**
     * Sends a message to one recipient as MTAs do, with the commands at once. RFC 2920 §3.1
     *
     * @return the last reply; the others must be positive
     */
    @CanIgnoreReturnValue
    public String deliver(String recipient, byte[] message) throws IOException {
        send("MAIL FROM:<eve@example.com>\r\nRCPT TO:<" + recipient + ">\r\nDATA\r\n");
        play("S: 250\nS: 250\nS: 354");
        return sendMessage(message);
    }

    /** Sends a message after DATA was accepted, and returns the reply. */
    public String sendMessage(byte[] message) throws IOException {
        var sent = new ByteArrayOutputStream(message.length + 3);
        boolean isLineStart = true;
        for (byte octet : message) {
            if (isLineStart && octet == '.') {
                sent.write('.'); // RFC 5321 §4.5.2
            }
            sent.write(octet);
            isLineStart = octet == '\n';
        }
        sent.writeBytes((isLineStart ? ".\r\n" : "\r\n.\r\n").getBytes(US_ASCII));
        sent.writeTo(socket.getOutputStream());
        return reply();
    }

    /**
     * Plays a session: sends the {@code C:} lines, and compares the server's lines with the {@code
     * S:} lines, of which the beginning is enough.
     */
    public void play(String session) throws IOException {
        for (String line : session.lines().toList()) {
            String text = line.length() > 3 ? line.substring(3) : "";
            if (line.startsWith("C:")) {
                socket.getOutputStream().write((text + "\r\n").getBytes(UTF_8));
            } else {
                String reply = reply();
                if (!reply.startsWith(text)) {
                    throw new AssertionError("expected: " + text + ", received: " + reply);
                }
            }
        }
    }

    /** Ends the sending side only. */
    public void finish() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
