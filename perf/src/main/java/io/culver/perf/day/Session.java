package io.culver.perf.day;

import io.culver.perf.day.Endpoint.Encryption;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/** An IMAP connection that follows the size of its mailbox. Not thread-safe. */
final class Session implements AutoCloseable {
    /** Clients renew IDLE at least every 29 minutes. RFC 9051 §6.3.13 */
    private static final Duration IDLE_TIME = Duration.ofMinutes(25);

    private static final int MAX_EXISTS_LINE = "* 4294967295 EXISTS".length();

    private final Socket socket;
    private final Endpoint server;
    private ImapClient client;
    private Exists exists = new Exists(0, 0);

    /**
     * The size of the selected mailbox.
     *
     * @param at when it was announced, by {@link System#nanoTime}
     */
    record Exists(int count, long at) {}

    private Session(Socket socket, Endpoint server, ImapClient client) {
        this.socket = socket;
        this.server = server;
        this.client = client;
    }

    /** Connects, reads the greeting and begins TLS. See {@link Addresses#open}. */
    static Session open(Addresses addresses, Trust trust, int turn) throws Setback {
        Addresses.Opened opened = addresses.open(turn);
        Socket plain = opened.socket();
        Endpoint server = opened.server();
        try {
            boolean isImplicit = server.encryption() == Encryption.IMPLICIT;
            var session =
                    new Session(
                            plain,
                            server,
                            ImapClient.over(isImplicit ? trust.encrypt(plain, server) : plain));
            ResponseLine greeting = session.client.read();
            if (!greeting.startsWith("* OK")) {
                throw Setback.refused("greeting of " + server + ": " + greeting);
            }
            if (server.encryption() == Encryption.STARTTLS) {
                session.command("STARTTLS");
                session.client = ImapClient.over(trust.encrypt(plain, server));
            }
            return session;
        } catch (Setback e) {
            Addresses.close(plain);
            throw e;
        } catch (SSLException e) {
            Addresses.close(plain);
            throw Setback.refused("TLS with " + server + ": " + Setback.reason(e));
        } catch (IOException | UncheckedIOException e) {
            Addresses.close(plain);
            throw Setback.lost(server, e);
        }
    }

    /** Connects and logs in. */
    static Session login(Servers servers, Login login, int turn) throws Setback {
        Session session = open(servers.imap(), servers.trust(), turn);
        try {
            session.command(
                    "LOGIN "
                            + ImapClient.quoted(login.name())
                            + " "
                            + ImapClient.quoted(login.password()));
            return session;
        } catch (Setback e) {
            session.close();
            throw e;
        }
    }

    /** Connects, logs in and selects INBOX. */
    static Session inbox(Servers servers, Login login, int turn) throws Setback {
        Session session = login(servers, login, turn);
        try {
            session.command("SELECT INBOX");
            return session;
        } catch (Setback e) {
            session.close();
            throw e;
        }
    }

    Exists exists() {
        return exists;
    }

    void command(String command) throws Setback {
        command(command, _ -> {});
    }

    void command(String command, Consumer<ResponseLine> untagged) throws Setback {
        String tag = client.nextTag();
        send((tag + " " + command + "\r\n").getBytes(StandardCharsets.UTF_8));
        readTo(tag, command, untagged);
    }

    /** Appends all messages to INBOX in one command. RFC 3502, RFC 7888 */
    void append(List<byte[]> mail) throws Setback {
        String tag = client.nextTag();
        var command = new ByteArrayOutputStream();
        command.writeBytes(ascii(tag + " APPEND INBOX"));
        for (byte[] message : mail) {
            command.writeBytes(ascii(" {" + message.length + "+}\r\n"));
            command.writeBytes(message);
        }
        command.writeBytes(ascii("\r\n"));
        send(command.toByteArray());
        readTo(tag, "APPEND", _ -> {});
    }

    /**
     * Stays in IDLE until the mailbox has more than {@code known} messages, or IDLE must be
     * renewed.
     *
     * @return the size that ended the wait; {@link #exists} may be newer
     */
    Exists idle(int known) throws Setback {
        String tag = client.nextTag();
        send(ascii(tag + " IDLE\r\n"));
        for (ResponseLine line = read(); !line.isContinuation(); line = read()) {
            if (line.isTagged(tag)) {
                throw refusal("IDLE", tag, line);
            }
        }
        long end = System.nanoTime() + IDLE_TIME.toNanos();
        while (exists.count() <= known) {
            Optional<ResponseLine> line = read(Duration.ofNanos(end - System.nanoTime()));
            if (line.isEmpty()) {
                break;
            }
            if (line.get().isTagged(tag)) {
                throw refusal("IDLE", tag, line.get());
            }
        }
        Exists first = exists;
        send(ascii("DONE\r\n"));
        readTo(tag, "IDLE", _ -> {});
        return first;
    }

    /** Ends the session without waiting for the response, as many clients do. */
    void logout() throws Setback {
        send(ascii(client.nextTag() + " LOGOUT\r\n"));
    }

    private void readTo(String tag, String command, Consumer<ResponseLine> untagged)
            throws Setback {
        ResponseLine line = read();
        for (; !line.isTagged(tag); line = read()) {
            untagged.accept(line);
        }
        if (!line.startsWith(tag + " OK")) {
            throw refusal(command, tag, line);
        }
    }

    /** Names only the command's first word: the rest may be a password. */
    private static Setback refusal(String command, String tag, ResponseLine line) {
        int space = command.indexOf(' ');
        String name = space < 0 ? command : command.substring(0, space);
        return Setback.refused(name + ":" + line.text().substring(tag.length()));
    }

    private void send(byte[] octets) throws Setback {
        try {
            client.send(octets);
        } catch (UncheckedIOException e) {
            throw Setback.lost(server, e);
        }
    }

    private ResponseLine read() throws Setback {
        try {
            return noted(client.read());
        } catch (UncheckedIOException e) {
            throw Setback.lost(server, e);
        }
    }

    private Optional<ResponseLine> read(Duration timeout) throws Setback {
        try {
            Optional<ResponseLine> line = client.read(timeout);
            return line.isEmpty() ? line : Optional.of(noted(line.get()));
        } catch (UncheckedIOException e) {
            throw Setback.lost(server, e);
        }
    }

    private ResponseLine noted(ResponseLine line) throws Setback {
        if (line.startsWith("* BYE")) {
            throw Setback.bye(line.text().substring(2));
        }
        if (line.length() <= MAX_EXISTS_LINE
                && line.isUntagged()
                && line.text().endsWith(" EXISTS")) {
            int count = Integer.parseInt(line.text(), 2, line.length() - " EXISTS".length(), 10);
            exists = new Exists(count, System.nanoTime());
        }
        return line;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void close() {
        Addresses.close(socket);
    }
}
