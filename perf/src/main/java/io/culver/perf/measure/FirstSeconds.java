package io.culver.perf.measure;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Restarts the server, and measures the load of {@link MixtureRate} at once, without a warm-up. */
public final class FirstSeconds implements Measure {
    private final Sizes sizes;
    private final List<byte[]> arriving;
    private final Quantity rate;
    private final Quantity latency;

    public FirstSeconds(Sizes sizes, List<byte[]> arriving) {
        this.sizes = sizes;
        this.arriving = List.copyOf(arriving);
        String when = " in the first " + sizes.coldLoad().toSeconds() + " s after a restart";
        this.rate = Quantity.of("Mixture" + when, Unit.COMMANDS_PER_SECOND);
        this.latency = Quantity.of("Each command" + when, Unit.MILLISECONDS);
    }

    @Override
    public String name() {
        return "mixture after a restart";
    }

    @Override
    public void run(MailServer server, Report report) throws IOException, InterruptedException {
        Mixture mixture = Mixture.prepare(server, sizes, arriving);
        server.stop();
        server.start();
        Load.Outcome outcome =
                new Load(MixtureRate.CLIENTS, Duration.ZERO, sizes.coldLoad())
                        .run(number -> mixture.client(server, MailSample.random(number)));
        report.add(server.name(), rate, Samples.of(outcome.perSecond()));
        report.add(server.name(), latency, Samples.of(outcome.all()));
        Mixture.remove(server);
    }
}
