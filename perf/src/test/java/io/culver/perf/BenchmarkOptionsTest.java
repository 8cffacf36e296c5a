package io.culver.perf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.perf.server.Peer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class BenchmarkOptionsTest {
    @ParameterizedTest
    @CsvSource(
            value = {
                "                           |   100000",
                "--quick                    |    10000",
                "--growth                   |  1000000",
                "--quick --growth           |   100000",
                "--quick --messages 3000    |     3000",
                "--growth --messages 200000 |   200000",
            },
            delimiter = '|')
    void theNumberOfMessagesDependsOnTheKindOfRun(String options, int messages) {
        assertEquals(messages, parse(options == null ? "" : options).messages());
    }

    @Test
    void comparesWithDovecotAndCyrusUnlessTheGrowthIsMeasured() {
        assertEquals(List.of(Peer.DOVECOT, Peer.CYRUS), parse("").peers());
        assertEquals(List.of(Peer.DOVECOT), parse("--peers dovecot").peers());
        assertEquals(List.of(), parse("--growth").peers());
    }

    @Test
    void theCommandRepeatsTheRun() {
        assertEquals("perf/run", parse("").command());
        assertEquals("perf/run --quick --only APPEND", parse("--quick --only APPEND").command());
    }

    @Test
    void refusesUnknownOptions() {
        var refused = assertThrows(IllegalArgumentException.class, () -> parse("--fast"));
        assertEquals("unknown option: --fast", refused.getMessage());
    }

    private static BenchmarkOptions parse(String options) {
        return BenchmarkOptions.parse(
                options.isEmpty() ? List.of() : List.of(options.split(" ", -1)));
    }
}
