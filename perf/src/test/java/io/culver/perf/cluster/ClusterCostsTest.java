package io.culver.perf.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.perf.server.CqlCosts;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.Usage;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClusterCostsTest {
    @Test
    void leavesOutCompilersAndIdling() {
        Figures idle =
                new Stopwatch.Lap(Figures.NONE, 0, 500)
                        .plus(Figures.CASSANDRA, cost(105, 100))
                        .cores();
        Figures round =
                new Stopwatch.Lap(Figures.NONE, 0, 2_000)
                        .plus(Figures.MAILBOX, cost(440, 40))
                        .plus(Figures.CASSANDRA, cost(300, 0))
                        .plus(Figures.CASSANDRA, cost(320, 0))
                        .beyond(idle);

        assertEquals(400, round.of(Figures.MAILBOX), 1e-9);
        assertEquals(600, round.of(Figures.CASSANDRA), 1e-9);
        assertEquals(1_000, round.of(Figures.ALL), 1e-9);
        assertTrue(round.isSettled());
        assertFalse(round.plus(Figures.COMPILERS, 13).isSettled());
    }

    private static Usage.Cost cost(long millis, long ofCompilers) {
        return new Usage.Cost(millis * 1_000_000, ofCompilers * 1_000_000, 0, 0);
    }

    private static Figures all(double value) {
        return Figures.NONE.plus(Figures.ALL, value);
    }

    @Test
    void medianIgnoresWhatOnlyOneRoundHas() {
        assertEquals(
                all(2).plus(Figures.WRITES, 0),
                Figures.median(List.of(all(2), all(90).plus(Figures.WRITES, 5), all(1))));
    }

    @Test
    void countsEachStatementUnderOneKind() {
        var traffic = new CqlTraffic(Map.of("login", new CqlTraffic.Count(10, 700, 9)));
        Figures counts = Statements.of(new CqlCosts(5, 1, 2, 1_000, 0, 1), traffic);
        assertEquals(
                List.of(4.0, 1.0, 3.0, 2.0, 300.0),
                Stream.of(
                                Figures.READS,
                                Figures.SERIAL,
                                Figures.WRITES,
                                Figures.CONDITIONAL,
                                Figures.SENT)
                        .map(counts::of)
                        .toList());
    }

    @Test
    void keptResultsGiveTheRatioToTheOtherVersion() {
        var results = new Results();
        results.note("Failed", "in\ntwo lines");
        results.add(Row.OLD_DISK, Results.OURS, all(500).plus("table slim", 400));
        results.add(Row.OLD_DISK, "before", all(2_000));

        assertEquals(
                """

                | Cassandra's disk | server | octets | ratio |
                |---|---|--:|--:|
                | a message in the bucket: all | Culver | 500 |  |
                | a message in the bucket: all | before | 2,000 | 0.25 |
                | a message in the bucket: table slim | Culver | 400 |  |
                | a message in the bucket: table slim | before | 0 |  |
                """,
                ResultTables.of(Results.parse(results.text()), List.of(Row.values())));
    }

    @Test
    void theCostOfEncryptionIsARatioToThePlainStore() {
        var results = new Results();
        results.add(Row.DELIVERY, Results.OURS, all(2));
        results.add(Row.SEARCH, Results.OURS, all(4));
        assertEquals("", ResultTables.encryption(results));
        results.add(Row.SEARCH, Results.ENCRYPTED, all(5).plus(Figures.COMPILERS, 1));

        assertEquals(
                """

                | Processor time | server | encrypted ÷ plain | both settled |
                |---|---|--:|--:|
                | SEARCH TEXT | Culver, encrypted | 1.25 | no |
                """,
                ResultTables.encryption(results));
    }

    @Test
    void roundsUseEachNumberOnceAndKnowTheirSupply() throws Exception {
        Set<Integer> used = ConcurrentHashMap.newKeySet();
        Work work = new Work(3, (_, it) -> assertTrue(used.add(it))).inRoundsOf(10).limitedTo(40);

        assertEquals(10, work.round(Duration.ofDays(1)));
        assertTrue(work.lastsFor(3));
        assertEquals(10, work.round(Duration.ofDays(1)));
        assertFalse(work.lastsFor(3));
        assertEquals(19, Collections.max(used));
    }

    @Test
    void aFailedUnitFailsItsRound() {
        Work.Unit refused =
                (_, _) -> {
                    throw new IOException("refused");
                };
        assertThrows(IOException.class, () -> Work.repeat(2, 5, refused));
    }

    @Test
    void refusesOptionsThatCannotBeMeasured() {
        for (String line :
                List.of(
                        "--only nop",
                        "--james --only delivery",
                        "--james --replicas 3",
                        "--chunk-length 16,48",
                        "--minutes 0",
                        "--rounds 0",
                        "--messages 2500",
                        "--delay 2 --no-proxy",
                        "--mail",
                        "--checkout no-such-folder")) {
            List<String> words = List.of(line.split(" ", -1));
            assertThrows(IllegalArgumentException.class, () -> ClusterOptions.parse(words), line);
        }
    }
}
