package io.culver.perf.measure;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import io.culver.perf.server.Usage;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the memory and processor time of many TLS connections in IDLE, on several servers at the
 * same time.
 */
public final class IdleCrowd {
    private static final int CONNECTIONS = 5_000;

    /** Connections that are opened first and not counted: they load what all share. */
    private static final int FIRST = 200;

    /** Until Dovecot hibernates, and the C library has returned free memory. */
    private static final Duration SETTLE = Duration.ofSeconds(15);

    /** Both servers send a line to each client in this time. */
    private static final Duration PERIOD = Duration.ofMinutes(2);

    private static final String WHO = Sizes.grouped(CONNECTIONS) + " idle TLS connections: ";

    private final List<ImapClient> clients = new ArrayList<>();

    /** Measures servers that are observed. Culver needs {@link IdleConnections#JAVA_OPTIONS}. */
    public void run(List<MailServer> servers, Report report)
            throws IOException, InterruptedException {
        requireWatches(servers.size() * (FIRST + CONNECTIONS));
        try {
            List<Long> before = connect(servers, FIRST);
            List<Long> held = connect(servers, CONNECTIONS);
            List<Usage> used = servers.stream().map(it -> it.usage().orElseThrow()).toList();
            Thread.sleep(PERIOD);
            for (int i = 0; i < servers.size(); i++) {
                MailServer server = servers.get(i);
                Usage.Cost cost = server.usage().orElseThrow().since(used.get(i));
                report.add(
                        server.name(),
                        Quantity.of(WHO + "memory of each", Unit.KIBIBYTES),
                        Samples.of((double) (held.get(i) - before.get(i)) / CONNECTIONS));
                report.add(
                        server.name(),
                        Quantity.of(WHO + "part of a core", Unit.PERCENT),
                        Samples.of(100.0 * cost.nanos() / PERIOD.toNanos()));
            }
            for (ImapClient client : clients) {
                if (!client.read().startsWith("* OK")) {
                    throw new IOException("a connection was not kept alive");
                }
            }
        } finally {
            clients.forEach(ImapClient::close);
        }
    }

    /** Without an instance of inotify, a connection of Dovecot polls and does not hibernate. */
    private static void requireWatches(int count) throws IOException {
        if (Long.parseLong(
                        Files.readAllLines(Path.of("/proc/sys/fs/inotify/max_user_instances"))
                                .getFirst())
                < count) {
            throw new IOException("first run: sysctl fs.inotify.max_user_instances=" + count);
        }
    }

    /** Returns the KiB that each server holds afterwards. */
    private List<Long> connect(List<MailServer> servers, int count)
            throws IOException, InterruptedException {
        for (MailServer server : servers) {
            for (int i = 0; i < count; i++) {
                ImapClient client = server.loginOverTls();
                clients.add(client);
                client.command("SELECT INBOX").orThrow();
                client.idle();
            }
        }
        Thread.sleep(SETTLE);
        List<Long> memory = new ArrayList<>();
        for (MailServer server : servers) {
            memory.add(server.heldMemory().kibibytes());
        }
        return memory;
    }
}
