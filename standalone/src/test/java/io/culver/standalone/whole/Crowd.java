package io.culver.standalone.whole;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Pop3Client;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Clients of every protocol that stay connected, and hold memory of the server meanwhile. */
final class Crowd implements AutoCloseable {
    private static final String LINES = ("a".repeat(78) + "\r\n").repeat(5_000);
    private static final String MANY_UIDS =
            IntStream.range(100_000, 115_000)
                    .mapToObj(it -> Integer.toString(2 * it))
                    .collect(Collectors.joining(","));

    private final SmallMachine server;
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final List<ImapClient> idling = new ArrayList<>();

    Crowd(SmallMachine server) {
        this.server = server;
    }

    /** Idles with TLS and compression, as Thunderbird does. */
    void idle(String user) {
        var client = keep(ImapClient.connectTlsTrustingAll(server.port("tls")));
        SmallMachine.select(client, user).compress();
        client.sendLine("idle IDLE");
        awaitIdling(client);
        idling.add(client);
    }

    /** All idling clients renew their IDLE at once, which fails if one has lost its connection. */
    void wake() {
        idling.forEach(it -> it.sendLine("DONE\r\nidle IDLE"));
        for (ImapClient client : idling) {
            awaitIdling(client);
        }
    }

    private static void awaitIdling(ImapClient client) {
        for (var line = client.read(); !line.isContinuation(); line = client.read()) {
            assertTrue(line.isUntagged() || line.startsWith("idle OK"), line.text());
        }
    }

    /** Begins a long LOGIN, and waits until the server has accepted the connection. */
    void beforeLogin() throws IOException {
        var _ = begin("imap", "a LOGIN " + "a".repeat(4_000)).getInputStream().read();
    }

    @CanIgnoreReturnValue
    Pop3Client pop3(String user) throws IOException {
        return keep(Pop3Client.connect(server.port("pop3"))).logIn(user, CulverProcess.PASSWORD);
    }

    /** Connects, and sends the beginning of a request. */
    @CanIgnoreReturnValue
    Socket begin(String port, String request) throws IOException {
        var socket = keep(new Socket());
        socket.setReceiveBufferSize(16 << 10);
        socket.setSoTimeout((int) ImapClient.TIMEOUT.toMillis());
        socket.connect(server.port(port));
        try {
            socket.getOutputStream().write(request.getBytes(US_ASCII));
        } catch (SocketException _) {
            // The server is full. The caller sees that in its metrics, or in the response.
        }
        return socket;
    }

    /** Returns whether the server has accepted another event stream of JMAP. */
    boolean eventStream(String user) throws IOException {
        Socket socket = begin("jmap", head("GET /jmap/events?types=*", user) + "\r\n");
        var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        try {
            return "HTTP/1.1 200 OK".equals(lines.readLine());
        } catch (SocketException _) {
            return false;
        }
    }

    void unfinishedForm() throws IOException {
        begin(
                "http",
                "POST /login HTTP/1.1\r\nHost: localhost\r\nContent-Length: 60000\r\n"
                        + "Content-Type: application/x-www-form-urlencoded\r\n\r\n"
                        + "a".repeat(59_000));
    }

    void unfinishedJmapRequest(String user) throws IOException {
        String type = "Content-Type: application/json\r\nContent-Length: 2000000\r\n\r\n";
        begin("jmap", head("POST /jmap/api", user) + type + " ".repeat(1_200_000));
    }

    /** Begins one transfer of each kind for a user whose first message is large, and stalls. */
    void stalledTransfers(String user) throws IOException {
        String select =
                "a LOGIN %s \"%s\"\r\nb SELECT INBOX\r\n".formatted(user, CulverProcess.PASSWORD);
        begin("imap", select + "c FETCH 1 BODY.PEEK[]\r\n");
        begin("imap", select + "c APPEND INBOX {1000000+}\r\n" + LINES);
        begin("imap", select + "c APPEND INBOX CATENATE (TEXT {1000000+}\r\n" + LINES);
        begin("imap", select + "c UID FETCH " + MANY_UIDS);
        begin(
                "lmtp",
                "LHLO mta\r\nMAIL FROM:<>\r\nRCPT TO:<%s>\r\nDATA\r\n%s".formatted(user, LINES));
    }

    void idleMta() throws IOException {
        keep(new LmtpClient(server.port("lmtp"))).greet();
    }

    private static String head(String request, String user) {
        byte[] login = (user + ":" + CulverProcess.PASSWORD).getBytes(US_ASCII);
        return "%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic %s\r\n"
                .formatted(request, Base64.getEncoder().encodeToString(login));
    }

    private <T extends AutoCloseable> T keep(T client) {
        clients.add(client);
        return client;
    }

    @Override
    public void close() throws IOException {
        for (AutoCloseable client : clients) {
            try {
                client.close();
            } catch (Exception failure) {
                throw new IOException(failure);
            }
        }
    }
}
