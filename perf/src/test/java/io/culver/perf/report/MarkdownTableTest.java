package io.culver.perf.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MarkdownTableTest {
    private static final Quantity SELECT =
            Quantity.of("SELECT", Unit.MILLISECONDS).withTarget(Target.atMost(20));
    private static final Quantity IMPORT =
            Quantity.of("Import", Unit.MESSAGES_PER_SECOND).withTarget(Target.atLeast(1_000));
    private static final Quantity SEARCH = Quantity.of("SEARCH", Unit.MILLISECONDS);

    private final Report report = new Report();

    @Test
    void comparesFiguresWithTargetsAndPeers() {
        report.add("Culver", SELECT, Samples.of(30, 25, 12));
        report.add("Dovecot", SELECT, Samples.of(5));
        report.add("Culver", IMPORT, Samples.of(1_500, 2_500));
        report.add("Dovecot", IMPORT, Samples.of(1_000));
        report.add("Culver", SEARCH, Samples.of(1));
        report.remark("Dovecot", "SEARCH failed");

        assertEquals(
                """
                - **Cores**: 2

                | Measure | Target | Culver | Reached | Dovecot | Culver is |
                | --- | --- | --- | --- | --- | --- |
                | SELECT | ≤ 20.0 ms | 25.0 ms (most 30.0, n = 3) | **no** | 5.00 ms (once) | 5.00× worse |
                | Import | ≥ 1,000 messages/s | 2,000 messages/s (least 1,500, n = 2) | yes \
                | 1,000 messages/s (once) | 2.00× better |
                | SEARCH |  | 1.00 ms (once) |  | – |  |

                - Dovecot: SEARCH failed
                """,
                new MarkdownTable("Culver").write(Map.of("Cores", "2"), report));
    }

    @Test
    void comparesWithTheBestPeerRoundByRound() {
        Quantity rate =
                Quantity.of("APPEND", Unit.MESSAGES_PER_SECOND)
                        .withTarget(Target.atLeast(100))
                        .withTarget(Target.timesBest(1.5));
        // the second round was run on a busy machine
        report.add("Culver", rate, Samples.of(800));
        report.add("Dovecot", rate, Samples.of(400));
        report.add("Cyrus", rate, Samples.of(100));
        report.beginRound();
        report.add("Cyrus", rate, Samples.of(20));
        report.add("Dovecot", rate, Samples.of(100));
        report.add("Culver", rate, Samples.of(80));
        report.beginRound();
        report.add("Culver", rate, Samples.of(900));

        assertEquals(
                """

                | Measure | Target | Culver | Reached | Dovecot | Culver is | Cyrus | Culver is |
                | --- | --- | --- | --- | --- | --- | --- | --- |
                | APPEND | ≥ 100 messages/s, ≥ 1.50× the best peer \
                | 800 messages/s (least 80.0, n = 3) | yes, **no** \
                | 250 messages/s (least 100, n = 2) | 1.40× better (0.800 to 2.00 in 2 rounds) \
                | 60.0 messages/s (least 20.0, n = 2) | 6.00× better (4.00 to 8.00 in 2 rounds) |
                """,
                new MarkdownTable("Culver").write(Map.of(), report));
    }

    @Test
    void aRunCanHaveAnotherComparisonAsItsTarget() {
        Quantity rate =
                Quantity.of("APPEND", Unit.MESSAGES_PER_SECOND).withTarget(Target.timesBest(1.5));
        Report onCassandra = Report.withTimesBest(0.5);
        onCassandra.add("Culver", rate, Samples.of(60));
        onCassandra.add("Culver on embedded", rate, Samples.of(100));
        onCassandra.beginRound();
        onCassandra.add("Culver", rate, Samples.of(80));
        onCassandra.add("Culver on embedded", rate, Samples.of(100));

        assertEquals(
                """

                | Measure | Target | Culver | Reached | Culver on embedded | Culver is |
                | --- | --- | --- | --- | --- | --- |
                | APPEND | ≥ 0.500× the best peer | 70.0 messages/s (least 60.0, n = 2) | yes \
                | 100 messages/s (least 100, n = 2) | 1.43× worse (1.25 to 1.67 in 2 rounds) |
                """,
                new MarkdownTable("Culver").write(Map.of(), onCassandra));
    }

    @Test
    void doesNotJudgeAComparisonWithoutPeers() {
        report.add(
                "Culver",
                SEARCH.withTarget(Target.atMost(2)).withTarget(Target.timesBest(3)),
                Samples.of(1));

        assertEquals(
                """

                | Measure | Target | Culver | Reached |
                | --- | --- | --- | --- |
                | SEARCH | ≤ 2.00 ms, ≥ 3.00× the best peer | 1.00 ms (once) | yes, – |
                """,
                new MarkdownTable("Culver").write(Map.of(), report));
    }

    @Test
    void omitsPeersIfThereAreNone() {
        report.add("Culver", SEARCH, Samples.of(1));

        assertEquals(
                """

                | Measure | Target | Culver | Reached |
                | --- | --- | --- | --- |
                | SEARCH |  | 1.00 ms (once) |  |
                """,
                new MarkdownTable("Culver").write(Map.of(), report));
    }
}
