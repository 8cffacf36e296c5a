package io.culver.perf.measure;

import static io.culver.perf.report.Target.timesBest;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import java.util.List;

/** Measures 20 clients that read, write and search headers, as mail programs do. */
public final class MixtureRate implements Measure {
    static final int CLIENTS = 20;

    private static final double P99 = 0.99;

    private static final Quantity RATE =
            Quantity.of("Mixture without SEARCH TEXT, 20 clients", Unit.COMMANDS_PER_SECOND)
                    .withTarget(timesBest(1.5));
    private static final Quantity SEARCH = Quantity.of("Its SEARCH SUBJECT", Unit.MILLISECONDS);
    private static final Quantity SEARCH_P99 =
            Quantity.of("Its SEARCH SUBJECT, p99 of each round", Unit.MILLISECONDS)
                    .withTarget(timesBest(2));

    private final Sizes sizes;
    private final List<byte[]> arriving;

    public MixtureRate(Sizes sizes, List<byte[]> arriving) {
        this.sizes = sizes;
        this.arriving = List.copyOf(arriving);
    }

    @Override
    public String name() {
        return "mixture";
    }

    @Override
    public void run(MailServer server, Report report) throws InterruptedException {
        Mixture mixture = Mixture.prepare(server, sizes, arriving);
        Load.Outcome outcome =
                sizes.load(CLIENTS)
                        .run(
                                server,
                                report,
                                RATE,
                                number -> mixture.client(server, MailSample.random(number)));
        List<Double> searches = outcome.millis().get(MixedClient.SEARCH_SUBJECT);
        if (searches != null) {
            Samples millis = Samples.of(searches);
            report.add(server.name(), SEARCH, millis);
            report.add(server.name(), SEARCH_P99, Samples.of(millis.percentile(P99)));
        }
        Mixture.remove(server);
    }
}
