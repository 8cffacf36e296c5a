package io.culver.perf.remote;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.perf.day.Command;
import io.culver.perf.day.Deliveries;
import io.culver.perf.day.Figures;
import io.culver.perf.day.Times;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LoadReportTest {
    @Test
    void doesNotCountTheBacklogAsServed() {
        var all = new Figures(Duration.ofSeconds(2), Map.of(Command.NOOP, times(600)), Map.of());
        var step = new PartResult.Step(0, 2, times(100), Times.NONE, 0);
        var part = new PartResult(Part.WHOLE, "", "", all, Deliveries.NONE, List.of(step));

        String text = new LoadReport(List.of(part), 1000).text();

        assertTrue(text.contains("**Served**: 50.0 commands"), text);
    }

    @Test
    void failsForSlowResponsesAlone() {
        var all = new Figures(Duration.ofSeconds(2), Map.of(Command.NOOP, times(600)), Map.of());
        var step = new PartResult.Step(0, 2, times(600), Times.NONE, 0);
        var parts =
                List.of(new PartResult(Part.WHOLE, "", "", all, Deliveries.NONE, List.of(step)));
        int p99 = (int) Math.ceil(all.all().percentile(99));

        assertTrue(new LoadReport(parts, p99).hasPassed());
        assertTrue(
                new LoadReport(parts, p99 - 1).text().matches("(?s).*FAILED.*ABOVE the limit.*"));
    }

    private static Times times(int count) {
        var histogram = new Histogram(2);
        histogram.recordValueWithCount(100, count);
        ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        histogram.encodeIntoCompressedByteBuffer(buffer);
        return Times.parse(Base64.getEncoder().encodeToString(buffer.array()));
    }
}
