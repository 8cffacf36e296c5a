package io.culver.perf.measure;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import io.culver.testkit.imap.ImapClient;

/**
 * Measures connections with a full TLS handshake, the greeting and LOGOUT. The clients limit the
 * rate, so compare processor times.
 */
public record HandshakeRate(String name, Sizes sizes) implements Measure {
    private static final int CLIENTS = 4;

    @Override
    public void run(MailServer server, Report report) throws InterruptedException {
        sizes.load(CLIENTS)
                .run(
                        server,
                        report,
                        Quantity.of(name, Unit.SESSIONS_PER_SECOND),
                        _ -> new Visits(server));
    }

    private record Visits(MailServer server) implements Load.Client {
        @Override
        public String work() {
            try (ImapClient client = ImapClient.connectTlsTrustingAll(server.tls())) {
                client.read();
                client.command("LOGOUT").orThrow();
            }
            return "handshake";
        }

        @Override
        public void close() {
            // Each connection is closed after its LOGOUT.
        }
    }
}
