package io.culver.testkit.imap;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.testkit.net.TrustAll;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLKeyException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * One blocking IMAP connection. Not thread-safe. A read fails if the server sends nothing for
 * {@link #TIMEOUT}, so that no test hangs.
 *
 * <p>Network failures are thrown as {@link UncheckedIOException}; if the server has closed the
 * connection, the cause is an {@link EOFException}. Responses that break the protocol are thrown as
 * {@link IllegalStateException}.
 */
public final class ImapClient implements AutoCloseable {
    /** The timeout of a read: long enough for a busy machine; only a bug takes longer. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int SMALL_BUFFER = 2048;
    private static final String PROGRESS = "* OK [INPROGRESS";
    private static final String HEARTBEAT = "* OK Still here";

    /** Five minutes of them. The next one is returned, so that a hanging command shows. */
    private static final int NOTICES_MAX = 30;

    private Socket socket;
    private OutputStream out;
    private ResponseReader in;
    private @Nullable Inflated inflated; // null without compression
    private int commands;
    private boolean showsNotices;

    private ImapClient(Socket socket) throws IOException {
        this(socket, ResponseReader.INITIAL_BUFFER);
    }

    private ImapClient(Socket socket, int buffer) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
        this.out = socket.getOutputStream();
        this.in = new ResponseReader(socket.getInputStream(), buffer);
    }

    /** Uses an open connection. Starts with a small buffer, so that a load can hold thousands. */
    public static ImapClient over(Socket socket) throws IOException {
        return new ImapClient(socket, SMALL_BUFFER);
    }

    /** Connects without TLS. The greeting is the first response to read. */
    public static ImapClient connect(InetSocketAddress server) {
        try {
            return new ImapClient(open(server));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect to " + server, e);
        }
    }

    /** Connects with implicit TLS, and accepts any certificate. */
    public static ImapClient connectTlsTrustingAll(InetSocketAddress server) {
        try {
            return new ImapClient(TrustAll.encrypt(open(server)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect to " + server, e);
        }
    }

    private static Socket open(InetSocketAddress server) throws IOException {
        var socket = new Socket();
        socket.connect(server, Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
        return socket;
    }

    /** Sends STARTTLS and does the handshake, accepting any certificate. RFC 9051 §6.2.1 */
    public void startTlsTrustingAll() {
        command("STARTTLS").orThrow();
        handshakeTrustingAll();
    }

    /**
     * Does only the handshake, after a STARTTLS that the test has sent itself.
     *
     * @param own the client's certificates
     */
    public void handshakeTrustingAll(KeyManager... own) {
        try {
            socket = TrustAll.encrypt(socket, own);
            out = socket.getOutputStream();
            in = new ResponseReader(socket.getInputStream());
        } catch (IOException e) {
            throw new UncheckedIOException("TLS handshake failed", e);
        }
    }

    /** What identifies the TLS session. RFC 9266 §2 */
    public byte[] exportedKey() {
        if (!(socket instanceof SSLSocket encrypted
                && encrypted.getSession() instanceof ExtendedSSLSession session)) {
            throw new IllegalStateException("not encrypted");
        }
        try {
            return session.exportKeyingMaterialData("EXPORTER-Channel-Binding", new byte[0], 32);
        } catch (SSLKeyException e) {
            throw new UncheckedIOException("TLS session without keys", e);
        }
    }

    /** Sends COMPRESS, and compresses everything after it. RFC 4978 §3 */
    public void compress() {
        command("COMPRESS DEFLATE").orThrow();
        beginCompression();
    }

    public boolean isCompressed() {
        return inflated != null;
    }

    /** Only starts to compress, after a COMPRESS that the test has sent itself. */
    public void beginCompression() {
        try {
            var raw = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
            out = new DeflaterOutputStream(socket.getOutputStream(), raw, true);
            var received = new Inflated(in.unread(), socket.getInputStream());
            in = new ResponseReader(received);
            inflated = received;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start compression", e);
        }
    }

    /** Ends compression, as both sides must after UNAUTHENTICATE. RFC 8437 §4.1 */
    public void endCompression() {
        if (inflated == null) {
            throw new IllegalStateException("the connection is not compressed");
        }
        try {
            out = socket.getOutputStream();
            in = new ResponseReader(inflated.rest());
            inflated = null;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot end compression", e);
        }
    }

    /** Sends octets without a tag or CRLF. */
    public void send(byte[] octets) {
        try {
            out.write(octets);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot send", e);
        }
    }

    /** Sends octets uncompressed, even on a compressed connection. */
    public void sendUncompressed(byte[] octets) {
        try {
            socket.getOutputStream().write(octets);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot send", e);
        }
    }

    /** Sends a line in UTF-8 with CRLF. */
    public void sendLine(String line) {
        send((line + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns an unused tag. */
    public String nextTag() {
        return "t" + ++commands;
    }

    /** Returns the next response. */
    @CanIgnoreReturnValue
    public ResponseLine read() {
        try {
            return next();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read", e);
        }
    }

    /** From now on, reads also return INPROGRESS and heartbeats. */
    public void showNotices() {
        showsNotices = true;
    }

    /** Heartbeats follow the wall clock, so one can come at any point of a test. */
    private ResponseLine next() throws IOException {
        long start = System.nanoTime();
        ResponseLine line = afterProgress();
        if (showsNotices || !line.startsWith(HEARTBEAT)) {
            return line;
        }
        int timeout = socket.getSoTimeout();
        long waited = Duration.ofNanos(System.nanoTime() - start).toMillis();
        socket.setSoTimeout(Math.toIntExact(Math.max(1, timeout - waited)));
        try {
            return next();
        } finally {
            socket.setSoTimeout(timeout);
        }
    }

    /** Any command can get INPROGRESS on a busy machine, so it is skipped. RFC 9585 §4 */
    private ResponseLine afterProgress() throws IOException {
        ResponseLine line = in.next();
        for (int i = 0; i < NOTICES_MAX && !showsNotices && line.startsWith(PROGRESS); i++) {
            line = in.next();
        }
        return line;
    }

    /**
     * Returns the next response, or empty after the timeout. If a response is incomplete then, the
     * next read completes it.
     */
    public Optional<ResponseLine> read(Duration timeout) {
        try {
            socket.setSoTimeout(Math.toIntExact(Math.max(1, timeout.toMillis())));
            try {
                return Optional.of(next());
            } catch (SocketTimeoutException e) {
                return Optional.empty();
            } finally {
                socket.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read", e);
        }
    }

    /** Returns true if the server closes the connection before another response. */
    public boolean readsEnd() {
        try {
            var _ = next();
            return false;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true; // closed or reset
        }
    }

    /** Sends a command, given without its tag, and reads up to the tagged response. */
    @CanIgnoreReturnValue
    public Response command(String command) {
        List<ResponseLine> untagged = new ArrayList<>();
        ResponseLine tagged = command(command, untagged::add);
        return new Response(untagged, tagged);
    }

    /** As {@link #command(String)}, but passes each untagged response to {@code untagged}. */
    public ResponseLine command(String command, Consumer<ResponseLine> untagged) {
        String tag = nextTag();
        sendLine(tag + " " + command);
        return readTo(tag, untagged);
    }

    /** Reads up to the tagged response of a command that the test has sent itself. */
    public ResponseLine readTo(String tag, Consumer<ResponseLine> untagged) {
        while (true) {
            ResponseLine line = read();
            if (line.isTagged(tag)) {
                return line;
            }
            if (!line.isUntagged()) {
                throw new IllegalStateException("expected * or " + tag + ", got: " + line);
            }
            untagged.accept(line);
        }
    }

    /** Sends LOGIN with quoted strings. RFC 9051 §6.2.3 */
    @CanIgnoreReturnValue
    public Response login(String name, String password) {
        return command("LOGIN " + quoted(name) + " " + quoted(password));
    }

    /**
     * Sends APPEND with a synchronizing literal. RFC 9051 §6.3.12
     *
     * @param arguments the mailbox and optional flags and date, in IMAP syntax
     */
    @CanIgnoreReturnValue
    public Response append(String arguments, byte[] message) {
        return upload("APPEND " + arguments + " {" + message.length + "}", message);
    }

    /** Sends APPEND with a literal8, which may contain NUL. RFC 3516 §4.4 */
    public Response appendBinary(String arguments, byte[] message) {
        return upload("APPEND " + arguments + " ~{" + message.length + "}", message);
    }

    private Response upload(String command, byte[] message) {
        String tag = nextTag();
        sendLine(tag + " " + command);
        List<ResponseLine> untagged = new ArrayList<>();
        ResponseLine first = read();
        while (first.isUntagged()) {
            untagged.add(first);
            first = read();
        }
        if (first.isTagged(tag)) {
            return new Response(untagged, first);
        }
        if (!first.isContinuation()) {
            throw new IllegalStateException("expected +, got: " + first);
        }
        send(message);
        sendLine("");
        ResponseLine tagged = readTo(tag, untagged::add);
        return new Response(untagged, tagged);
    }

    /** Sends IDLE, and waits until the server accepts it. RFC 9051 §6.3.13 */
    @CanIgnoreReturnValue
    public RunningIdle idle() {
        String tag = nextTag();
        sendLine(tag + " IDLE");
        ResponseLine line = read();
        if (!line.isContinuation()) {
            throw new IllegalStateException("expected +, got: " + line);
        }
        return new RunningIdle(this, tag);
    }

    /** A quoted string. RFC 9051 §4.3 */
    public static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Closes the connection without a LOGOUT. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close", e);
        }
    }
}
