package io.culver.perf.cluster;

import io.culver.perf.server.TestAccount;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The work that any IMAP server can do. All connections have TLS. */
final class ImapUsers {
    static final int CLIENTS = 8;

    /** For units that are long, or that wait for each other. */
    static final int FEW_CLIENTS = 2;

    /** One account for each client, so that no two changes share a commit. */
    static final List<String> ACTIVE = names("active", CLIENTS);

    static final int ENVELOPES = 1_000;

    /** Three times the real mail of today, so that each command has all kinds. */
    private static final int SYNCED = 500;

    /** A prime: steps of this length visit each message once, and no neighbours in a row. */
    private static final int STRIDE = 613;

    private final InetSocketAddress server;
    private final Corpus corpus;
    private final AtomicInteger sent = new AtomicInteger();

    private interface Command {
        void send(ImapClient session, int client, int number);
    }

    ImapUsers(InetSocketAddress server, Corpus corpus) {
        this.server = server;
        this.corpus = corpus;
    }

    static List<String> names(String kind, int count) {
        return IntStream.range(0, count).mapToObj(it -> kind + it).toList();
    }

    ImapClient select(String account) {
        ImapClient session = ImapClient.connectTlsTrustingAll(server);
        try {
            session.read();
            session.login(account, TestAccount.PASSWORD).orThrow();
            session.command("SELECT INBOX").orThrow();
            return session;
        } catch (RuntimeException e) {
            session.close();
            throw e;
        }
    }

    byte[] nextMessage() {
        return corpus.message(sent.getAndIncrement());
    }

    /** Appends messages one by one. */
    void fill(String account, int count) {
        try (ImapClient session = select(account)) {
            for (int i = 0; i < count; i++) {
                append(session);
            }
        }
    }

    /** Sends the command in one piece. RFC 7888 */
    private void append(ImapClient session) {
        byte[] message = nextMessage();
        String tag = session.nextTag();
        var command = new ByteArrayOutputStream();
        command.writeBytes(
                (tag + " APPEND INBOX {" + message.length + "+}\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
        command.writeBytes(message);
        command.writeBytes(new byte[] {'\r', '\n'});
        session.send(command.toByteArray());
        new Response(List.of(), session.readTo(tag, _ -> {})).orThrow();
    }

    /** What a phone does to look for mail. */
    void poll(String account) {
        try (ImapClient session = select(account)) {
            session.command("UID FETCH * (FLAGS BODY.PEEK[])").orThrow();
            session.command("LOGOUT").orThrow();
        }
    }

    Work polls() {
        return new Work(CLIENTS, (client, _) -> poll(ACTIVE.get(client)));
    }

    Work noops() {
        return inSessions(ACTIVE, (session, _, _) -> session.command("NOOP").orThrow());
    }

    Work stores() {
        boolean[] isSeen = new boolean[CLIENTS];
        return inSessions(
                ACTIVE,
                (session, client, _) -> {
                    isSeen[client] = !isSeen[client];
                    fetch(session, "STORE 1 " + (isSeen[client] ? "+" : "-") + "FLAGS (\\Seen)", 1);
                });
    }

    Work appends() {
        return inSessions(ACTIVE, (session, _, _) -> append(session));
    }

    /** Reads no message a second time before all messages of these accounts have been read. */
    Work downloads(List<String> accounts, int messages) {
        int count = accounts.size();
        List<ImapClient> sessions =
                IntStream.range(0, CLIENTS * count)
                        .mapToObj(it -> select(accounts.get(it % count)))
                        .toList();
        Work.Unit download =
                (client, number) -> {
                    long message = 1 + (long) (number / count) * STRIDE % messages;
                    fetch(
                            sessions.get(client * count + number % count),
                            "FETCH " + message + " BODY.PEEK[]",
                            1);
                };
        return new Work(CLIENTS, download).closing(closers(sessions));
    }

    /** One device downloads the accounts in turn, a part with each command. */
    Work syncs(List<String> accounts, int messages) {
        List<ImapClient> sessions = accounts.stream().map(this::select).toList();
        int parts = messages / SYNCED;
        Work.Unit sync =
                (_, number) -> {
                    int first = 1 + number % parts * SYNCED;
                    String command =
                            "FETCH %s:%s (UID FLAGS BODY.PEEK[])"
                                    .formatted(first, first + SYNCED - 1);
                    fetch(sessions.get(number / parts % sessions.size()), command, SYNCED);
                };
        return new Work(1, sync).ofItems(SYNCED).closing(closers(sessions));
    }

    /** Each request begins at another message, as a front end caches one that is repeated. */
    Work envelopes(String account, int messages) {
        return inSessions(
                Collections.nCopies(FEW_CLIENTS, account),
                (session, _, number) -> {
                    int first = 1 + number % (messages - ENVELOPES + 1);
                    fetch(
                            session,
                            "FETCH " + first + ":" + (first + ENVELOPES - 1) + " ENVELOPE",
                            ENVELOPES);
                });
    }

    Work searches(String account) {
        List<String> words = corpus.words();
        return inSessions(
                Collections.nCopies(FEW_CLIENTS, account),
                (session, _, number) ->
                        session.command("UID SEARCH TEXT " + words.get(number % words.size()))
                                .orThrow());
    }

    private static void fetch(ImapClient session, String command, int messages) {
        int responses = session.command(command).orThrow().untagged().size();
        if (responses < messages) {
            throw new IllegalStateException(command + " had only " + responses + " responses");
        }
    }

    private Work inSessions(List<String> accounts, Command command) {
        List<ImapClient> sessions = accounts.stream().map(this::select).toList();
        return new Work(
                        sessions.size(),
                        (client, number) -> command.send(sessions.get(client), client, number))
                .closing(closers(sessions));
    }

    private static List<Closeable> closers(List<ImapClient> sessions) {
        return sessions.stream().<Closeable>map(it -> it::close).toList();
    }
}
