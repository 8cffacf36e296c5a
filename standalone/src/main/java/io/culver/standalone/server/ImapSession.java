package io.culver.standalone.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Base64;

/**
 * A client's session with a server of this process, for warm-ups, training runs and the demo. It
 * reads only the last line of a response: a real client would take as much time as the server, and
 * the compiler's, too.
 */
public final class ImapSession implements AutoCloseable {
    /** Is in no generated mail. */
    private static final String TAG = "warm.up ";

    /** Enough for the capabilities in the response to LOGIN. */
    private static final int LAST_LINE_MAX = 2_048;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Socket socket;
    private final byte[] buffer = new byte[1 << 16];

    private ImapSession(Socket socket) {
        this.socket = socket;
    }

    /** A session that is not logged in yet. It closes the socket with itself. */
    public static ImapSession over(Socket socket) throws IOException {
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) PATIENCE.toMillis());
        } catch (IOException broken) {
            socket.close();
            throw broken;
        }
        return new ImapSession(socket);
    }

    /** Connects without TLS. */
    public static ImapSession logIn(InetSocketAddress server, String account, String password)
            throws IOException {
        var session = over(new Socket(server.getAddress(), server.getPort()));
        try {
            session.send(TAG + "LOGIN " + account + " " + password + "\r\n", "LOGIN");
        } catch (IOException refused) {
            session.close();
            throw refused;
        }
        return session;
    }

    /** Logs in with a name and a password of any characters. RFC 4616 §2 */
    public void authenticate(String account, String password) throws IOException {
        byte[] plain = ("\0" + account + "\0" + password).getBytes(UTF_8);
        String response = Base64.getEncoder().encodeToString(plain);
        send(TAG + "AUTHENTICATE PLAIN " + response + "\r\n", "AUTHENTICATE");
    }

    /** Sends a command and receives its responses. Fails if the server refuses it. */
    public void command(String command) throws IOException {
        send(TAG + command + "\r\n", command);
    }

    /** Adds a message to a mailbox. */
    public void append(String mailbox, byte[] message) throws IOException {
        write(TAG + "APPEND " + mailbox + " {" + message.length + "}\r\n");
        require(awaitLine("+ "), "+ ", "APPEND");
        send(new String(message, ISO_8859_1) + "\r\n", "APPEND");
    }

    private void send(String text, String command) throws IOException {
        write(text);
        require(awaitLine(TAG), TAG + "OK", command);
    }

    private void write(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    private static void require(String line, String beginning, String command) throws IOException {
        if (!line.startsWith(beginning)) {
            throw new IOException(command + " was refused: " + line.strip());
        }
    }

    /** Reads until what has arrived ends with a line that is tagged, or begins like this. */
    private String awaitLine(String beginning) throws IOException {
        InputStream in = socket.getInputStream();
        String end = "";
        while (true) {
            int read = in.read(buffer);
            if (read < 0) {
                throw new EOFException("the server closed the connection");
            }
            int kept = Math.min(read, LAST_LINE_MAX);
            end += new String(buffer, read - kept, kept, ISO_8859_1);
            end = end.substring(Math.max(0, end.length() - LAST_LINE_MAX));
            String line = end.substring(end.lastIndexOf('\n', end.length() - 2) + 1);
            if (line.endsWith("\n") && (line.startsWith(TAG) || line.startsWith(beginning))) {
                return line;
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
