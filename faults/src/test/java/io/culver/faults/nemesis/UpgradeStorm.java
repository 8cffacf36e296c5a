package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.faults.history.Event;
import io.culver.faults.history.Outcome;
import io.culver.faults.history.StormCommand;
import io.culver.faults.history.Verb;
import io.culver.faults.invariant.Checker;
import io.culver.faults.invariant.Verdict;
import io.culver.faults.storm.Storm;
import io.culver.faults.storm.StormClock;
import io.culver.faults.storm.StormSetting;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A storm that lasts for a whole upgrade, in which no command may fail. */
final class UpgradeStorm {
    private static final int USERS = 4;
    private static final int SESSIONS = 4;

    /** The time within which a session in IDLE must be notified. Small proofs assert none. */
    private static final Duration PUSH = ProofSize.of(Duration.ofDays(1), Duration.ofSeconds(2));

    /** Acknowledged commands in each arrangement of versions. */
    private static final int COMMANDS = ProofSize.of(150, 1_500);

    /**
     * After these, a small storm slows down until the next restart, and leaves the cores to the
     * stations.
     */
    private static final Duration REST = Duration.ofSeconds(ProofSize.of(4, 0));

    /** Sessions create mailboxes that exist, and name some that do not. */
    private static final Set<String> EXPECTED = Set.of("ALREADYEXISTS", "NONEXISTENT");

    private final Queue<Event> history = new ConcurrentLinkedQueue<>();
    private final Semaphore acknowledged = new Semaphore(0);
    private final StormClock clock = new StormClock();
    private final Storm storm;
    private final FutureTask<List<Event>> run = new FutureTask<>(this::run);
    private volatile boolean isReplacing;

    private UpgradeStorm(List<InetSocketAddress> endpoints) {
        var setting =
                new StormSetting(
                        endpoints,
                        false,
                        USERS,
                        SESSIONS,
                        Long.MAX_VALUE,
                        Duration.ofHours(1),
                        Duration.ofMillis(ProofSize.of(1_000, 200)),
                        Duration.ofSeconds(4),
                        Duration.ofSeconds(60),
                        Duration.ofSeconds(2),
                        42,
                        StormCluster.PASSWORD);
        storm = new Storm(setting, clock, this::note);
    }

    static UpgradeStorm begin(UpgradedCluster cluster) {
        for (int i = 0; i < USERS; i++) {
            cluster.addAccount(StormSetting.user(i));
        }
        var begun =
                new UpgradeStorm(cluster.frontends.stream().map(ClusterProcess::address).toList());
        Thread.startVirtualThread(begun.run);
        return begun;
    }

    private List<Event> run() throws InterruptedException {
        storm.run(() -> {});
        return List.copyOf(history);
    }

    private void note(Event event) {
        history.add(event);
        if (event.isOk()) {
            acknowledged.release();
        }
        if (!isReplacing && !storm.isOver() && acknowledged.availablePermits() > COMMANDS) {
            LockSupport.parkNanos(REST.toNanos());
        }
    }

    /**
     * Restarts a process with SIGTERM, once the storm has used the cluster as it is.
     *
     * @param release absent for this version
     */
    void replace(ClusterProcess process, Optional<Path> release)
            throws IOException, InterruptedException {
        isReplacing = true;
        await(COMMANDS);
        // Resting sessions would not be hit by the stop.
        acknowledged.drainPermits();
        await(3 * USERS * SESSIONS);
        long begun = clock.now();
        process.stop();
        process.use(release);
        process.launch();
        process.await();
        var fault =
                StormCommand.of(Verb.FAULT, "", (Fault.F7 + " " + process.name()).split(" ", -1));
        history.add(
                new Event(begun, clock.now(), "nemesis", "nemesis", fault, Outcome.OK, List.of()));
        acknowledged.drainPermits();
        isReplacing = false;
    }

    private void await(int commands) throws InterruptedException {
        assertTrue(acknowledged.tryAcquire(commands, 5, TimeUnit.MINUTES), "the storm hangs");
    }

    void endAndCheck() throws InterruptedException, ExecutionException {
        await(COMMANDS);
        end();
        List<Event> events = run.get();
        Verdict verdict = Checker.check(events, PUSH);
        var report = new StormReport(events, verdict);
        String text = report.summary() + report.details();
        System.out.println(text);
        assertEquals(0, verdict.total(), text);
        assertEquals(List.of(), events.stream().filter(UpgradeStorm::isFailure).toList(), text);
    }

    void end() {
        storm.end();
    }

    /** A command that the cluster should have answered with OK. */
    private static boolean isFailure(Event event) {
        return switch (event.outcome()) {
            case OK -> false;
            case NO -> !EXPECTED.contains(ErrorCodes.code(event));
            case INFO -> !ErrorCodes.isAfterBye(event) && !ErrorCodes.hasNoGreeting(event);
        };
    }
}
