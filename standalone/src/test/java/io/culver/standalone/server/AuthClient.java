package io.culver.standalone.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/** An MTA's side of Dovecot's authentication protocol. */
public final class AuthClient implements AutoCloseable {
    /** What {@link #reply} returns after the server has closed or reset the connection. */
    public static final String CLOSED = "(closed)";

    private final SocketChannel channel;
    private final BufferedReader replies;
    private final List<String> handshake = new ArrayList<>();

    /**
     * Connects, and exchanges the handshakes.
     *
     * @param minor the minor version of the protocol
     */
    public AuthClient(SocketAddress server, int minor) throws IOException {
        channel = SocketChannel.open(server);
        replies =
                new BufferedReader(new InputStreamReader(Channels.newInputStream(channel), UTF_8));
        send("VERSION\t1\t" + minor + "\nCPID\t7\n");
        for (String line = reply(); !line.equals("DONE") && !line.equals(CLOSED); line = reply()) {
            handshake.add(line);
        }
    }

    List<String> handshake() {
        return handshake;
    }

    /** The line of a login by PLAIN. */
    public static String plain(int id, String address, String user, String password) {
        return "AUTH\t"
                + id
                + "\tPLAIN\tservice=smtp\trip="
                + address
                + "\tsecured\tresp="
                + base64("\0" + user + "\0" + password)
                + "\n";
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** The content of a line CONT. */
    static String challenge(String line) {
        assertTrue(line.startsWith("CONT\t"), line);
        return new String(Base64.getDecoder().decode(line.split("\t", -1)[2]), UTF_8);
    }

    void send(String text) throws IOException {
        channel.write(ByteBuffer.wrap(text.getBytes(UTF_8)));
    }

    /** Sends a text, and returns the next line. */
    @CanIgnoreReturnValue
    public String ask(String text) throws IOException {
        send(text);
        return reply();
    }

    /** Responds to a challenge, and returns the next line. */
    String respond(int id, String response) throws IOException {
        return ask("CONT\t" + id + "\t" + base64(response) + "\n");
    }

    String reply() {
        try {
            return Objects.requireNonNullElse(replies.readLine(), CLOSED);
        } catch (IOException reset) {
            return CLOSED;
        }
    }

    /** Ends the sending side only. */
    void finish() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
