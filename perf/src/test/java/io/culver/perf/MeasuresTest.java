package io.culver.perf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.CommandCosts;
import io.culver.perf.measure.CommandRate;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.measure.Measure;
import io.culver.perf.measure.Sizes;
import io.culver.perf.measure.SyncRate;
import io.culver.perf.measure.Transport;
import io.culver.perf.report.Growth;
import io.culver.perf.report.MarkdownTable;
import io.culver.perf.report.Report;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each measure that compares servers works, and reports figures. */
@Proof
class MeasuresTest {
    private static final int MESSAGES = 200;

    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Sizes SIZES =
            new Sizes(MESSAGES, 100, 10, 1, 1, SHORT, 1, SHORT, SHORT, SHORT);

    private final List<byte[]> mail = new BenchmarkMail(MailMixture.OLD).messages(MESSAGES);

    @TempDir private Path data;
    private InProcessCulver culver;

    @BeforeEach
    void start() throws IOException {
        culver = new InProcessCulver(data);
        culver.append(mail);
    }

    @AfterEach
    void stop() {
        culver.close();
    }

    @Test
    void eachMeasureReportsFigures() throws IOException, InterruptedException {
        var report = new Report();
        List<Measure> measures = new ArrayList<>(CommandRate.all(SIZES));
        measures.addAll(Measures.compared(SIZES, mail.subList(0, SIZES.appends())));
        measures.add(new SyncRate(SIZES, Transport.PLAIN));
        for (Measure measure : measures) {
            long before = rows(report);
            measure.run(culver, report);
            assertTrue(rows(report) > before, measure::name);
        }
    }

    private static long rows(Report report) {
        return new MarkdownTable(BenchmarkRun.OURS).write(Map.of(), report).lines().count();
    }

    @Test
    void costsAreMeasuredByMessagesAndByMailboxes() throws IOException, InterruptedException {
        var byMessages = new Growth("messages");
        CommandCosts.ofMessages(culver, MESSAGES, byMessages);
        var byMailboxes = new Growth("mailboxes");
        CommandCosts.ofMailboxes(culver, 1, "INBOX", byMailboxes);

        assertEquals(11, byMessages.table().lines().count());
        assertEquals(7, byMailboxes.table().lines().count());
    }
}
