package io.culver.mailbox.round;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.schedule.Job;
import io.culver.runtime.schedule.Scheduler;
import io.culver.runtime.schedule.Workload;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Rounds run on the test's thread, and their node stops after a number of pauses. */
class RoundsTest {
    private static final int SLOTS = Workload.slots(Runtime.getRuntime().availableProcessors());
    private static final Duration PERIOD = Duration.ofMinutes(5);

    private final MockClock clock = new MockClock();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
    private final Workload workload = new Workload(Scheduler.OF_THIS_PROCESS);
    private final List<Duration> pauses = new ArrayList<>();
    private final AtomicInteger passes = new AtomicInteger();
    private boolean isStopping;

    private Rounds stoppingAtPause(int last) {
        Pause pause =
                time -> {
                    if (time.isPositive()) {
                        pauses.add(time);
                    }
                    if (isStopping || pauses.size() == last) {
                        throw new CancellationException();
                    }
                };
        return new Rounds(workload.inBackground(Runnable::run), Peers.NONE, pause, meters);
    }

    private double failures() {
        return meters.counter("culver_round_failures_total", "round", "test").count();
    }

    private double gauge(String name) {
        return meters.get(name).gauge().value();
    }

    @Test
    void waitsItsPeriodUnlessAPassChoosesAnotherTime() {
        Consumer<Pass> work =
                pass -> {
                    if (passes.incrementAndGet() == 2) {
                        pass.nextAfter(Duration.ofHours(1));
                    }
                };

        stoppingAtPause(4).run(Round.every(PERIOD, "test", work).firstAfter(Duration.ofSeconds(7)));

        assertEquals(List.of(Duration.ofSeconds(7), PERIOD, Duration.ofHours(1), PERIOD), pauses);
        assertEquals(3, meters.timer("culver_round_seconds", "round", "test").count());
    }

    @Test
    void continuesAfterEachKindOfFailure() {
        Consumer<Pass> work =
                _ -> {
                    switch (passes.incrementAndGet()) {
                        case 1 ->
                                throw new MailException(MailError.UNAVAILABLE, "The store is away");
                        case 2 -> throw new CancellationException("A call was cancelled");
                        case 3 -> throw new StackOverflowError();
                        default -> {}
                    }
                };

        stoppingAtPause(4).run(Round.every(PERIOD, "test", work));

        assertEquals(4, passes.get());
        assertEquals(3, failures());
        assertEquals(0, workload.running());
    }

    @Test
    void endsWithItsNodeWithoutAFailureAlsoIfItHasAPauseOfItsOwn() {
        Consumer<Pass> work =
                pass -> {
                    isStopping = true;
                    pass.giveWay();
                    passes.incrementAndGet();
                };

        stoppingAtPause(9).run(Round.every(PERIOD, "test", work).waitingBy(_ -> {}));

        assertEquals(0, passes.get());
        assertEquals(0, failures());
    }

    @Test
    void aSliceThatAlwaysFailsDoesNotKeepItFromTheOthers() {
        List<Integer> visited = new ArrayList<>();
        Consumer<DirectorySlice> visitor =
                it -> {
                    visited.add(it.index());
                    if (it.index() == 1) {
                        throw new MailException(MailError.CORRUPTION, "Damaged");
                    }
                };

        stoppingAtPause(2)
                .run(
                        Round.every(
                                PERIOD,
                                "test",
                                it -> it.forEachOwn(DirectorySlice.ALL.subList(0, 4), visitor)));

        assertEquals(List.of(0, 1, 2, 3, 0, 1), visited);
    }

    @Test
    void onlyUrgentRoundsRunWhileCommandsHaveAllSlots() throws InterruptedException {
        var ended = new Semaphore(0);
        for (int i = 0; i < SLOTS; i++) {
            Job command =
                    workload.accept(
                            Job.Kind.COMMAND,
                            Optional.of(new AccountId(new UUID(0, i))),
                            () -> false);
            Thread.startVirtualThread(() -> command.run(ended::acquireUninterruptibly));
        }
        eventually(() -> workload.running() == SLOTS);
        var hasRun = new AtomicBoolean();
        Round round = Round.every(PERIOD, "test", _ -> hasRun.set(true));

        stoppingAtPause(1).run(round.urgent());
        assertTrue(hasRun.getAndSet(false));

        Thread ordinary = stoppingAtPause(2).start(round);
        eventually(() -> workload.waiting() == 1);
        assertFalse(hasRun.get());
        ended.release(SLOTS);
        ordinary.join();
        assertTrue(hasRun.get());
    }

    @Test
    void isLateAndFailingUntilAPassIsComplete() {
        List<String> seen = new ArrayList<>();
        Consumer<Pass> work =
                pass -> {
                    clock.add(Duration.ofMinutes(4));
                    pass.fallsBehind(Duration.ofMinutes(passes.get() == 4 ? 10 : 0));
                    seen.add(
                            gauge("culver_round_late_seconds")
                                    + " "
                                    + gauge("culver_round_failing"));
                    if (passes.incrementAndGet() < 3) {
                        throw new MailException(MailError.UNAVAILABLE, "The store is away");
                    }
                };

        stoppingAtPause(5).run(Round.every(PERIOD, "test", work));

        assertEquals(List.of("0.0 0.0", "180.0 1.0", "420.0 1.0", "0.0 0.0", "540.0 0.0"), seen);
    }

    @Test
    void aDailyRoundRetriesSooner() {
        Duration day = Duration.ofDays(1);
        stoppingAtPause(2)
                .run(
                        Round.every(
                                day,
                                "test",
                                _ -> {
                                    throw new MailException(
                                            MailError.UNAVAILABLE, "The store is away");
                                }));
        assertEquals(List.of(Duration.ofMinutes(10), Duration.ofHours(1)), pauses);
    }
}
