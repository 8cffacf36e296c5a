package io.culver.testkit.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** An MTA on loopback that keeps the mail that it gets, and replies as a test wants. */
public final class SmtpSink implements AutoCloseable {
    /** The step before the first command. */
    public static final String GREETING = "greeting";

    /** The step after the dot that ends a message. */
    public static final String DOT = "dot";

    /** Instead of a reply: closes the connection. */
    public static final String CLOSE = "close";

    private final ServerSocket server;
    private final Thread accepting;
    private final List<String> extensions;
    private final Map<String, Supplier<String>> replies = new ConcurrentHashMap<>();
    private final List<Mail> accepted = new CopyOnWriteArrayList<>();
    private final List<Socket> clients = new CopyOnWriteArrayList<>();
    private volatile Optional<SSLContext> tls = Optional.empty();

    /**
     * An accepted message.
     *
     * @param mail the command MAIL
     * @param rcpt the last command RCPT
     * @param text as it was sent, but with LF as its line ends
     */
    public record Mail(String mail, String rcpt, String text) {}

    /**
     * @param port 0 for any
     * @param extensions what it offers, such as SMTPUTF8
     */
    public SmtpSink(int port, String... extensions) throws IOException {
        this.server = new ServerSocket(port, 200, InetAddress.getLoopbackAddress());
        this.extensions = List.of(extensions);
        this.accepting = Thread.startVirtualThread(this::accept);
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) server.getLocalSocketAddress();
    }

    /**
     * Sets the reply at a step.
     *
     * @param step {@link #GREETING}, {@link #DOT}, or the beginning of a command
     * @param reply may wait
     */
    public void reply(String step, Supplier<String> reply) {
        replies.put(step, reply);
    }

    /** Offers STARTTLS from now on. RFC 3207 */
    public void offerTls(SSLContext context) {
        tls = Optional.of(context);
    }

    /** Accepts everything again. */
    public void recover() {
        replies.clear();
    }

    public List<Mail> accepted() {
        return List.copyOf(accepted);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                clients.add(client);
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException e) {
            // The sink was closed.
        }
    }

    private void serve(Socket client) {
        try (client) {
            send(client, replyAt(GREETING, "220 sink.example.net"));
            converse(client);
        } catch (IOException e) {
            // The client has gone, or the test wants the connection closed.
        }
    }

    private void converse(Socket client) throws IOException {
        var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        String mail = "";
        String rcpt = "";
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            boolean isNested = line.startsWith("MAIL") && !mail.isEmpty();
            String reply = isNested ? "503 5.5.1 Nested MAIL" : replyAt(line, usualReply(line));
            if (reply.startsWith("250")) {
                mail = line.startsWith("MAIL") ? line : line.equals("RSET") ? "" : mail;
                rcpt = line.startsWith("RCPT") ? line : rcpt;
            }
            send(client, reply);
            if (reply.startsWith("220")) {
                converse(tls.orElseThrow().getSocketFactory().createSocket(client, null, true));
                return;
            }
            if (reply.startsWith("354")) {
                send(client, take(new Mail(mail, rcpt, message(in))));
                mail = "";
            }
        }
    }

    private String take(Mail mail) {
        String reply = replyAt(DOT, "250 2.0.0 Queued");
        if (reply.startsWith("250")) {
            accepted.add(mail);
        }
        return reply;
    }

    private String usualReply(String command) {
        if (command.startsWith("EHLO")) {
            var lines = new StringBuilder("250-sink.example.net\r\n");
            extensions.forEach(it -> lines.append("250-").append(it).append("\r\n"));
            return lines + (tls.isPresent() ? "250 STARTTLS" : "250 HELP");
        }
        if (command.equals("STARTTLS") && tls.isPresent()) {
            return "220 Ready";
        }
        return command.equals("DATA") ? "354 Continue" : command.equals("QUIT") ? "221" : "250 OK";
    }

    private String replyAt(String step, String usual) {
        return replies.entrySet().stream()
                .filter(it -> step.startsWith(it.getKey()))
                .findFirst()
                .map(it -> it.getValue().get())
                .orElse(usual);
    }

    private static void send(Socket client, String reply) throws IOException {
        if (reply.equals(CLOSE)) {
            throw new IOException("closed as the test wants");
        }
        client.getOutputStream().write((reply + "\r\n").getBytes(UTF_8));
    }

    private static String message(BufferedReader in) throws IOException {
        var text = new StringBuilder();
        for (String line = in.readLine(); !".".equals(line); line = in.readLine()) {
            if (line == null) {
                throw new IOException("the message has no end");
            }
            text.append(line).append('\n');
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        server.close();
        try {
            accepting.join(); // only then the port is free
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (Socket client : clients) {
            client.close();
        }
    }
}
