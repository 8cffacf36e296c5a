package io.culver.perf.scale;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.perf.jmap.JmapClient;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A user who sends the most costly requests that are known, on all connections that the limits
 * allow.
 */
final class CostlyUser implements AutoCloseable {
    private static final int IMAP_CONNECTIONS = 40;
    private static final int JMAP_REQUESTS = 8;
    private static final int FOLDERS = 300;
    private static final String LONG_LEVEL = "a".repeat(240);
    private static final String MARKS = "a" + "\u0301".repeat(50_000) + "\u0316".repeat(50_000);

    /** The first messages of INBOX. */
    private static final List<String> MESSAGES =
            List.of(
                    "Content-Transfer-Encoding: base64\r\n\r\n"
                            + ("*".repeat(76) + "\r\n").repeat(60_000),
                    "Subject: "
                            + MARKS
                            + "\r\n"
                            + ("X-A: " + "b".repeat(70) + "\r\n").repeat(9_000)
                            + "\r\n"
                            + MARKS,
                    "Content-Type: multipart/mixed; boundary=b\r\n\r\n"
                            + "--b\r\n\r\nA line of plain text\r\n".repeat(9_000)
                            + "--b--",
                    "Content-Type: text/html\r\n\r\n" + "<b>ä</b>".repeat(100_000));

    private static final List<String> COMMANDS =
            List.of(
                    "FETCH 1 (" + many(200, it -> "BINARY.PEEK[1]<" + it + ".1>") + ")",
                    "FETCH 2 (" + many(100, it -> "BODY.PEEK[HEADER.FIELDS (X" + it + ")]") + ")",
                    "FETCH 3 (BODYSTRUCTURE "
                            + many(3_000, it -> "BODY.PEEK[" + 3 * it + "]")
                            + ")",
                    "LIST \"\" (" + many(100, it -> "*" + "a".repeat(200) + it) + ")",
                    "SEARCH " + many(450, it -> "NOT SMALLER " + it),
                    "SEARCH " + many(450, it -> "NOT TEXT \"a b" + it + "\""),
                    "THREAD REFERENCES UTF-8 ALL",
                    "SORT (SUBJECT FROM DATE) UTF-8 ALL",
                    "FETCH 5:* (ENVELOPE BODYSTRUCTURE BINARY.PEEK[1])");

    private final String login;
    private final List<Thread> threads = new ArrayList<>();
    private final List<ImapClient> connections = new CopyOnWriteArrayList<>();
    private final LongAdder answered = new LongAdder();
    private volatile boolean isClosed;

    CostlyUser(String login) {
        this.login = login;
    }

    private static String many(int count, IntFunction<String> item) {
        return IntStream.rangeClosed(1, count).mapToObj(item).collect(Collectors.joining(" "));
    }

    /** Stores what its requests name. INBOX must be empty. */
    void prepare(InetSocketAddress frontEnd) {
        try (ImapClient client = Accounts.selecting(login, frontEnd)) {
            MESSAGES.forEach(it -> client.append("INBOX", it.getBytes(UTF_8)).orThrow());
            for (int i = 0; i < FOLDERS; i++) {
                client.command("CREATE " + (LONG_LEVEL + "/").repeat(3) + LONG_LEVEL + i).orThrow();
            }
        }
    }

    /** Begins to send, without pauses. */
    void start(List<InetSocketAddress> imap, InetSocketAddress jmap) throws IOException {
        for (InetSocketAddress frontEnd : imap) {
            for (int i = 0; i < IMAP_CONNECTIONS; i++) {
                ImapClient client = Accounts.selecting(login, frontEnd);
                connections.add(client);
                repeat(i, COMMANDS, client::command);
            }
        }
        for (int i = 0; i < JMAP_REQUESTS; i++) {
            var client = new JmapClient(jmap, login, Accounts.PASSWORD, Duration.ofMinutes(2));
            repeat(i, calls(client), client::call);
        }
        threads.forEach(Thread::start);
    }

    private static List<String> calls(JmapClient client) throws IOException {
        String ids =
                client.require("Email/query filter: {minSize: 200000}, limit: 10")
                        .getFirst()
                        .path("ids")
                        .toString();
        String texts = many(16, it -> "{body: '" + "a".repeat(250) + it + "'},");
        return List.of(
                "Email/get ids: " + ids + ", properties: ['subject', 'header:X-A:asAddresses:all']",
                "Email/get ids: " + ids + ", properties: ['bodyValues'], fetchAllBodyValues: true",
                "SearchSnippet/get emailIds: "
                        + ids
                        + ", filter: {operator: 'OR', conditions: ["
                        + texts
                        + "{subject: 'b'}]}");
    }

    private interface Sender {
        Object send(String request) throws IOException;
    }

    /**
     * On a platform thread: parsing large responses must not hold up the virtual threads of the
     * other clients.
     */
    private void repeat(int first, List<String> requests, Sender sender) {
        threads.add(
                Thread.ofPlatform()
                        .daemon()
                        .unstarted(() -> {
                            try {
                                for (int i = first; !isClosed; i++) {
                                    var _ = sender.send(requests.get(i % requests.size()));
                                    answered.increment();
                                }
                            } catch (IOException | UncheckedIOException _) {
                                // Its own requests may wait for longer than it does.
                            }
                        }));
    }

    /** Requests that were served or refused. */
    long answered() {
        return answered.sum();
    }

    @Override
    public void close() {
        isClosed = true;
        threads.forEach(Thread::interrupt);
        connections.forEach(ImapClient::close);
    }
}
