package io.culver.transfer.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Base64;

/** A connection to another server whose protocol has lines: POP3 or ManageSieve. */
final class LineConnection implements AutoCloseable {
    private static final Duration CONNECT = Duration.ofSeconds(30);
    private static final Duration SILENCE = Duration.ofMinutes(5);

    /** A line or a literal: a broken server can send any size. */
    private static final int OCTETS_MAX = 16 * 1024 * 1024;

    private final RemoteServer server;
    private Socket socket = new Socket();
    private InputStream in;

    LineConnection(RemoteServer server) throws IOException {
        this.server = server;
        try {
            socket.connect(
                    new InetSocketAddress(server.address(), server.port()),
                    (int) CONNECT.toMillis());
            socket.setSoTimeout((int) SILENCE.toMillis());
            if (server.security() == RemoteServer.Security.TLS) {
                socket = server.encrypt(socket);
            }
            in = new BufferedInputStream(socket.getInputStream());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Whether the caller must ask the server for TLS, and then call {@link #encrypt}. */
    boolean needsStartTls() {
        return server.security() == RemoteServer.Security.STARTTLS;
    }

    void encrypt() throws IOException {
        socket = server.encrypt(socket);
        in = new BufferedInputStream(socket.getInputStream());
    }

    void send(String line) throws IOException {
        socket.getOutputStream().write((line + "\r\n").getBytes(UTF_8));
    }

    /** The next line without its end, with one character for each octet. */
    String line() throws IOException {
        var line = new StringBuilder();
        for (int octet = in.read(); octet != '\n'; octet = in.read()) {
            if (octet < 0 || line.length() == OCTETS_MAX) {
                throw new IOException("the server sent an incomplete line");
            }
            line.append((char) octet);
        }
        boolean hasCr = !line.isEmpty() && line.charAt(line.length() - 1) == '\r';
        return line.substring(0, line.length() - (hasCr ? 1 : 0));
    }

    byte[] octets(int count) throws IOException {
        byte[] octets = in.readNBytes(Math.min(count, OCTETS_MAX));
        if (octets.length < count) {
            throw new IOException("the server sent an incomplete or too large literal");
        }
        return octets;
    }

    /** The message of SASL PLAIN, in base64. RFC 4616 §2 */
    static String plain(RemoteLogin login) {
        String names =
                login.master().map(it -> login.user() + "\0" + it).orElse("\0" + login.user());
        return Base64.getEncoder()
                .encodeToString(
                        (names + "\0" + new String(login.password().reveal(), UTF_8))
                                .getBytes(UTF_8));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
