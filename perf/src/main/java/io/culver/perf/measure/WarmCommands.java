package io.culver.perf.measure;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import io.culver.testkit.imap.ImapClient;
import java.time.Duration;
import java.util.List;

/** Measures single commands of one client, each after it was repeated for some seconds. */
public final class WarmCommands implements Measure {
    private static final Duration WARM_UP = Duration.ofSeconds(3);
    private static final Duration MEASURED = Duration.ofSeconds(1);

    /** Each is searched once, as people do. */
    private static final int PHRASES = 40;

    private final Sizes sizes;

    public WarmCommands(Sizes sizes) {
        this.sizes = sizes;
    }

    @Override
    public String name() {
        return "warm commands";
    }

    @Override
    public void run(MailServer server, Report report) {
        try (ImapClient client = server.login()) {
            String whole = FetchSpeed.commands(sizes).getLast();
            for (String command : List.of(SelectAndFetch.SELECT, whole, SortAndThread.BY_SUBJECT)) {
                var _ = Timing.repeat(1, WARM_UP, client, command);
                report.add(
                        server.name(),
                        Quantity.of("Warm `" + command + "`", Unit.MILLISECONDS),
                        Timing.repeat(Sizes.FEW, MEASURED, client, command));
            }
            if (server.hasTextIndex()) {
                report.add(
                        server.name(),
                        Quantity.of("SEARCH TEXT for two words in a row", Unit.MILLISECONDS),
                        phrases(client));
            }
        }
    }

    /** The first half of the phrases is a warm-up. */
    private Samples phrases(ImapClient client) {
        List<Double> millis =
                MailSample.of(client, sizes.messages(), 2 * PHRASES).stream()
                        .flatMap(sample -> sample.words(2))
                        .map(words -> Timing.millis(client, "SEARCH TEXT \"" + words + '"'))
                        .toList();
        return Samples.of(millis.subList(millis.size() / 2, millis.size()));
    }
}
