package io.culver.perf.measure;

import static io.culver.perf.report.Target.atMost;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import io.culver.perf.server.MemoryUse;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the memory of a connection that has selected INBOX and is in IDLE, with TLS alone and
 * with COMPRESS: the growth of the server's memory, divided by the number of connections. RFC 4978
 */
public final class IdleConnections implements Measure {
    /**
     * JVM options that make the whole heap resident from the start, so that its growth counts only
     * once, as live objects.
     */
    public static final String JAVA_OPTIONS = "-Xms640m -Xmx640m -XX:+AlwaysPreTouch";

    /** Closed connections and idle compressors release their memory within 10 s. */
    private static final Duration SETTLE = Duration.ofSeconds(15);

    /**
     * The number of counted rounds. A round before them is not counted, because it loads what all
     * rounds share.
     */
    private static final int ROUNDS = Sizes.FEW;

    private final int connections;

    public IdleConnections(Sizes sizes) {
        this.connections = sizes.connections();
    }

    @Override
    public String name() {
        return "idle connections";
    }

    @Override
    public void run(MailServer server, Report report) throws IOException, InterruptedException {
        run("TLS", false, server, report);
        run("TLS and COMPRESS", true, server, report);
    }

    private void run(String how, boolean isCompressed, MailServer server, Report report)
            throws IOException, InterruptedException {
        var _ = hold(isCompressed, server);
        List<Double> all = new ArrayList<>();
        List<Double> heap = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            MemoryUse before = memoryWhenSettled(server);
            MemoryUse held = hold(isCompressed, server);
            all.add((double) (held.kibibytes() - before.kibibytes()) / connections);
            heap.add((double) (held.heap() - before.heap()) / connections);
        }
        String which = " of a connection in IDLE, " + how + " (" + Sizes.grouped(connections) + ")";
        report.add(server.name(), quantity("Memory" + which), Samples.of(all));
        if (memoryWhenSettled(server).heap() > 0) {
            report.add(server.name(), quantity("Heap" + which), Samples.of(heap));
        }
    }

    private static Quantity quantity(String name) {
        return Quantity.of(name, Unit.KIBIBYTES).withTarget(atMost(50));
    }

    private MemoryUse hold(boolean isCompressed, MailServer server)
            throws IOException, InterruptedException {
        List<ImapClient> clients = new ArrayList<>(connections);
        try {
            for (int i = 0; i < connections; i++) {
                ImapClient client = server.loginOverTls();
                clients.add(client);
                if (isCompressed) {
                    client.compress();
                }
                client.command("SELECT INBOX").orThrow();
                client.idle();
            }
            return memoryWhenSettled(server);
        } finally {
            clients.forEach(ImapClient::close);
        }
    }

    private static MemoryUse memoryWhenSettled(MailServer server)
            throws IOException, InterruptedException {
        Thread.sleep(SETTLE);
        return server.heldMemory();
    }
}
