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

    private static final Quantity RATE =
            Quantity.of(
                            "FETCH of whole messages by " + CLIENTS + " clients",
                            Unit.MESSAGES_PER_SECOND)
                    .withTarget(timesBest(1.5));
    private static final Quantity LATENCY =
            Quantity.of("Each of these FETCHes, until its response", Unit.MILLISECONDS);

    private final Sizes sizes;

    public DownloadRate(Sizes sizes) {
        this.sizes = sizes;
    }

    @Override
    public String name() {
        return RATE.name();
    }

    @Override
    public void run(MailServer server, Report report) throws InterruptedException {
        Load.Outcome outcome =
                sizes.load(CLIENTS)
                        .run(server, report, RATE, number -> new Reader(server.login(), number));
        report.add(server.name(), LATENCY, Samples.of(outcome.all()));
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
