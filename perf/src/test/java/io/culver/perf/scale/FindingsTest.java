package io.culver.perf.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.perf.report.LinePlot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FindingsTest {
    private final Findings small = new Findings(ScaleCase.IDLE, false);

    @Test
    void countsBindEverywhere() {
        small.atMost("statements", 5, 5);
        assertTrue(small.isMet());
        small.atMost("octets", 21, 20);
        assertEquals("idle: FAILED\n    octets: 21  (wanted: ≤ 20)", small.summary());
    }

    @Test
    void timesBindOnlyOnALargeMachine() {
        var large = new Findings(ScaleCase.IDLE, true);
        small.timeAtMost("p99", 6_000, 80);
        large.timeAtMost("p99", 6_000, 80);
        assertTrue(small.isMet());
        assertTrue(small.table().contains("| p99 | 6,000 | ≤ 80 | no; binds"), small.table());
        assertFalse(large.isMet());
    }

    @Test
    void aRatioOfNothingMeetsNoTarget() {
        small.atMost("statements for each command", Double.NaN, 1);
        assertFalse(small.isMet());
    }

    @Test
    void aCaseWithoutTargetsHasNotPassed() {
        small.note("needs", "eight cores");
        assertEquals("not measured", small.verdict());
        small.fail(new IOException("the server has ended"));
        assertEquals("FAILED", small.verdict());
    }

    @Test
    void theReportIsKeptWithItsPlots(@TempDir Path home) throws IOException {
        Path page = Files.createDirectories(ScaleReport.kept(home)).resolve("README.md");
        Files.writeString(page, "stale");
        var plot = new LinePlot("Reads & writes", "seconds");
        plot.add("reads", 0, 0);
        plot.add("reads", 10, 5);
        small.add(plot);
        small.none("loads", 3);
        var report = new ScaleReport(home, Map.of());

        report.add(small);

        String text = Files.readString(page);
        assertFalse(report.isMet() || text.contains("stale"), text);
        assertTrue(text.contains("| loads | 3 | 0 | **no** |"), text);
        assertTrue(text.contains("(scale-idle.svg)"), text);
        String svg = Files.readString(page.resolveSibling("scale-idle.svg"));
        assertTrue(
                svg.contains("Reads &amp; writes") && svg.contains("70.0,280.0 630.0,40.0"), svg);
    }
}
