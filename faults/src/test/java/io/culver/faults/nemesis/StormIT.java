package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.faults.history.Event;
import io.culver.faults.history.Verb;
import io.culver.faults.invariant.Checker;
import io.culver.faults.invariant.Verdict;
import io.culver.faults.storm.StormSetting;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A short version of {@code faults/storm}: real processes, a few faults, and the checker at the
 * end.
 */
class StormIT {
    private static final int USERS = 4;

    /** The time within which a session in IDLE must be notified. Small proofs assert none. */
    private static final Duration PUSH = ProofSize.of(Duration.ofDays(1), Duration.ofSeconds(2));

    /** The time limit for each fault, in case one does not end. */
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** More commands than this must be acknowledged. The number depends on the time they take. */
    private static final int ACKNOWLEDGED = ProofSize.of(0, 300);

    @TempDir private Path folder;

    /** After F6, all acknowledged changes are read by processes that have only the store. */
    @Test
    @Proof
    void nothingIsViolatedWhenNodesArePausedAndKilled() throws Exception {
        storm(
                new ClusterSetting(1, 2, 1, 2, false),
                List.of(Fault.F20, Fault.F21, Fault.F2, Fault.F6),
                Duration.ofSeconds(2),
                Duration.ofSeconds(3));
    }

    /** Each step fails unless Cassandra reports its effect while changes are acknowledged. */
    @Test
    @Proof
    void nothingIsViolatedWhenCassandraNodesJoinAreReplacedRepairedAndLeave() throws Exception {
        storm(
                ClusterSetting.SMALL,
                List.of(Fault.F45, Fault.F46, Fault.F47, Fault.F48),
                Duration.ofSeconds(2),
                Duration.ZERO);
    }

    @Test
    @Proof
    void nothingIsViolatedWhenTheOnlyProcessIsKilledAndRestarted() throws Exception {
        storm(
                ClusterSetting.EMBEDDED,
                List.of(Fault.F1, Fault.F7),
                Duration.ofSeconds(4),
                Duration.ofMillis(500));
    }

    @Test
    @Proof
    void nothingIsViolatedLostOrLeftWhenBucketsFail() throws Exception {
        storm(
                ClusterSetting.EMBEDDED,
                List.of(Fault.F49, Fault.F50, Fault.F1, Fault.F51, Fault.F52, Fault.F53),
                Duration.ofSeconds(4),
                Duration.ofSeconds(3));
    }

    @Test
    @Proof
    void nothingIsViolatedByPowerCutsOrADamagedLog() throws Exception {
        String obstacle = Fault.F43.obstacle(ClusterSetting.EMBEDDED);
        assumeTrue(obstacle.isEmpty(), obstacle);
        List<Fault> faults =
                new ArrayList<>(
                        Collections.nCopies(
                                Integer.getInteger("power.cuts", ProofSize.of(1, 3)), Fault.F43));
        faults.add(Fault.F44);
        storm(ClusterSetting.EMBEDDED, faults, Duration.ZERO, Duration.ZERO);
    }

    /** That version starts without what follows the damage, and gives its UIDs again. */
    @Test
    @Proof
    void theCheckerFindsWhatTheOldestVersionLosesByADamagedLog() throws Exception {
        List<Event> events =
                history(
                        ClusterSetting.EMBEDDED,
                        List.of(Fault.F44),
                        Duration.ofSeconds(5),
                        Duration.ZERO,
                        Map.of("all 1", EarlierVersion.FIRST.checkout()));
        Map<String, Integer> violations = Checker.check(events, PUSH).counts();
        System.out.println(violations);
        assertTrue(violations.containsKey("I5"), violations::toString);
    }

    private List<Event> history(
            ClusterSetting size,
            List<Fault> faults,
            Duration calm,
            Duration length,
            Map<String, Path> checkouts)
            throws Exception {
        Queue<Event> history = new ConcurrentLinkedQueue<>();
        try (var cluster = StormCluster.start(size, faults, folder, checkouts)) {
            cluster.addAccounts(USERS);
            var setting =
                    new StormSetting(
                            cluster.endpoints(),
                            false,
                            USERS,
                            4,
                            Long.MAX_VALUE,
                            LIMIT.multipliedBy(faults.size()),
                            Duration.ofMillis(100),
                            Duration.ofSeconds(4),
                            Duration.ofSeconds(30),
                            Duration.ofSeconds(2),
                            42,
                            StormCluster.PASSWORD);
            new StormRun(cluster, setting, length, history::add).once(faults, calm);
            cluster.finishBuckets(USERS).ifPresent(System.out::println);
        }
        return List.copyOf(history);
    }

    private void storm(ClusterSetting size, List<Fault> faults, Duration calm, Duration length)
            throws Exception {
        List<Event> events = history(size, faults, calm, length, Map.of());
        Verdict verdict = Checker.check(events, PUSH);
        var report = new StormReport(events, verdict);
        String text = report.summary() + report.details();
        System.out.println(text);
        assertEquals(0, verdict.total(), text);
        assertEquals(EnumSet.copyOf(faults), done(events));
        assertTrue(events.stream().anyMatch(it -> it.verb() == Verb.JMAP_SET && it.isOk()), text);
        assertTrue(report.acknowledged() > ACKNOWLEDGED, text);
    }

    private static Set<Fault> done(List<Event> events) {
        return events.stream()
                .filter(event -> event.verb() == Verb.FAULT)
                .map(event -> Fault.valueOf(event.call().words().getFirst()))
                .collect(Collectors.toSet());
    }
}
