package io.culver.perf.measure;

import static io.culver.perf.report.Target.timesBest;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import io.culver.testkit.imap.ImapClient;
import java.util.random.RandomGenerator;

/** Measures FETCH of whole messages by several clients, each a random message at a time. */
public final class DownloadRate implements Measure {
    private static final int CLIENTS = 20;

    private final Sizes sizes;
    private final Transport transport;
    private final Quantity rate;
    private final Quantity latency;

    public DownloadRate(Sizes sizes) {
        this(sizes, Transport.PLAIN);
    }

    public DownloadRate(Sizes sizes, Transport transport) {
        this.sizes = sizes;
        this.transport = transport;
        String name = transport.name("FETCH of whole messages by " + CLIENTS + " clients");
        rate = Quantity.of(name, Unit.MESSAGES_PER_SECOND).withTarget(timesBest(1.5));
        latency =
                Quantity.of(
                        transport.name("Each of these FETCHes, until its response"),
                        Unit.MILLISECONDS);
    }

    @Override
    public String name() {
        return rate.name();
    }

    @Override
    public void run(MailServer server, Report report) throws InterruptedException {
        Load.Outcome outcome =
                sizes.load(CLIENTS)
                        .run(
                                server,
                                report,
                                rate,
                                number -> new Reader(transport.login(server), number));
        report.add(server.name(), latency, Samples.of(outcome.all()));
    }

    private final class Reader implements Load.Client {
        private final ImapClient client;
        private final RandomGenerator random;

        Reader(ImapClient client, int number) {
            this.client = client;
            this.random = MailSample.random(number);
            client.command("EXAMINE INBOX").orThrow();
        }

        @Override
        public String work() {
            int message = 1 + random.nextInt(sizes.messages());
            client.command("FETCH " + message + " (BODY.PEEK[])").orThrow();
            return "FETCH";
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
