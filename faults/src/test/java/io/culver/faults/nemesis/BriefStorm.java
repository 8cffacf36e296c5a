package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.faults.history.Event;
import io.culver.faults.history.Verb;
import io.culver.faults.invariant.Checker;
import io.culver.faults.invariant.Verdict;
import io.culver.faults.storm.StormSetting;
import io.culver.testkit.proof.ProofSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/** A storm over real processes in a folder, until each fault has happened once. */
record BriefStorm(Path folder) {
    private static final int USERS = 4;

    /** The time within which a session in IDLE must be notified. Small proofs assert none. */
    static final Duration PUSH = ProofSize.of(Duration.ofDays(1), Duration.ofSeconds(2));

    /** The time limit for each fault, in case one does not end. */
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** More commands than this must be acknowledged. The number depends on the time they take. */
    private static final int ACKNOWLEDGED = ProofSize.of(0, 300);

    private List<Event> history(
            ClusterSetting size, List<Fault> faults, Duration calm, Duration length)
            throws Exception {
        Queue<Event> history = new ConcurrentLinkedQueue<>();
        try (var cluster = StormCluster.start(size, faults, folder)) {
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

    void assertNoViolation(ClusterSetting size, List<Fault> faults, Duration calm, Duration length)
            throws Exception {
        List<Event> events = history(size, faults, calm, length);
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
