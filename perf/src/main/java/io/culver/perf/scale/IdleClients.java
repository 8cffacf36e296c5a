package io.culver.perf.scale;

import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Clients in IDLE: one of each account at each front end. */
final class IdleClients implements AutoCloseable {
    /** Twice the time within which Culver notices a lost notification. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Queue<ImapClient> clients = new ConcurrentLinkedQueue<>();

    private IdleClients() {}

    static IdleClients connect(Trial trial, int accounts, List<InetSocketAddress> frontEnds)
            throws IOException, InterruptedException {
        IdleClients idle = trial.own(new IdleClients());
        trial.forEach(
                "connecting",
                accounts,
                account -> {
                    for (InetSocketAddress frontEnd : frontEnds) {
                        ImapClient client = Accounts.selecting(Accounts.login(account), frontEnd);
                        idle.clients.add(client);
                        client.idle();
                    }
                });
        return idle;
    }

    /** Waits until each client has learned of a new message, and returns how many have not. */
    long uninformed() {
        long end = System.nanoTime() + PATIENCE.toNanos();
        return clients.stream().filter(it -> !receivesExists(it, end)).count();
    }

    private static boolean receivesExists(ImapClient client, long end) {
        Optional<String> line;
        do {
            line = client.read(Duration.ofNanos(end - System.nanoTime())).map(ResponseLine::text);
        } while (line.isPresent() && !line.get().endsWith(" EXISTS"));
        return line.isPresent();
    }

    @Override
    public void close() {
        clients.forEach(ImapClient::close);
    }
}
