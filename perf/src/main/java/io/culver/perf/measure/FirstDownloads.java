package io.culver.perf.measure;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.CulverProcess;
import io.culver.perf.server.MailServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Measures what a new mail program requests first after a restart. Peers keep on their disks what
 * they prepare for that, so only Culver can be measured more than once.
 */
public final class FirstDownloads implements Measure {
    /** The time from {@code ready} until the first client comes. */
    private static final Duration QUIET = Duration.ofSeconds(10);

    private final List<String> commands;

    public FirstDownloads(Sizes sizes) {
        List<String> fetches = FetchSpeed.commands(sizes);
        commands = List.of(SelectAndFetch.FLAGS, fetches.get(1), fetches.get(0), fetches.get(2));
    }

    @Override
    public String name() {
        return "first downloads";
    }

    @Override
    public void run(MailServer server, Report report) throws IOException, InterruptedException {
        if (!(server instanceof CulverProcess)) {
            measure(server, Duration.ZERO, "First", report);
            return;
        }
        for (int i = 0; i < Sizes.FEW; i++) {
            measure(server, QUIET, "First", report);
        }
        measure(server, Duration.ZERO, "At once after `ready`:", report);
    }

    private void measure(MailServer server, Duration quiet, String label, Report report)
            throws IOException, InterruptedException {
        server.stop();
        long begin = System.nanoTime();
        server.start();
        double seconds = (System.nanoTime() - begin) / 1e9;
        report.add(server.name(), Quantity.of("Restart", Unit.SECONDS), Samples.of(seconds));
        Thread.sleep(quiet);
        try (ImapClient client = server.login()) {
            client.command("EXAMINE INBOX").orThrow();
            for (String command : commands) {
                report.add(
                        server.name(),
                        Quantity.of(label + " `" + command + "`", Unit.MILLISECONDS),
                        Samples.of(Timing.millis(client, command)));
            }
        }
    }
}
