package io.culver.runtime;

import static io.culver.runtime.Parallel.NEW_THREADS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

class ParallelTest {
    private final WritePermit permit = new WritePermit(() -> {}, () -> {});

    private static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 50})
    void eachStepHasThePermitOfItsCaller(int count) {
        Function<Integer, WritePermit> step = _ -> WritePermit.current();
        List<WritePermit> expected = Collections.nCopies(count, permit);
        permit.run(() -> {
            assertEquals(expected, Parallel.map(4, upTo(count), step));
            assertEquals(expected, Parallel.map(NEW_THREADS, upTo(count), step));
            assertEquals(expected, upTo(count).stream().gather(Parallel.mapping(4, step)).toList());
        });
    }

    @Test
    void onlyDetachedWorkLeavesThePermitBehind() {
        var started = new FutureTask<>(WritePermit::current);
        var detached = new FutureTask<>(WritePermit::current);
        permit.run(() -> {
            assertSame(permit, Parallel.await(Parallel.begin(NEW_THREADS, WritePermit::current)));
            Parallel.start(NEW_THREADS, started);
            Parallel.detach("to see it", Runnable::run, detached);
        });

        assertSame(permit, Parallel.await(started));
        assertSame(WritePermit.NONE, Parallel.await(detached));
    }

    @Test
    void aSingleValueGetsAThreadToo() {
        assertNotEquals(
                List.of(Thread.currentThread()),
                Parallel.map(4, upTo(1), _ -> Thread.currentThread()));
    }

    @Test
    void keepsTheOrderAndTheBound() {
        var room = new Semaphore(4);
        Function<Integer, Integer> step =
                value -> {
                    assertTrue(room.tryAcquire());
                    LockSupport.parkNanos(1); // lets other steps run meanwhile
                    room.release();
                    return value;
                };

        assertEquals(upTo(500), Parallel.map(4, upTo(500), step));
    }

    @Test
    void beginsNoStepAfterAFailure() {
        var begun = new AtomicInteger();
        Consumer<Integer> step =
                value -> {
                    begun.incrementAndGet();
                    if (value == 2) {
                        throw new IllegalArgumentException();
                    }
                };

        assertThrows(IllegalArgumentException.class, () -> Parallel.forEach(1, upTo(9), step));
        assertEquals(3, begun.get());
    }

    @Test
    void waitsForRunningStepsAndThrowsTheFailureOfTheEarliestValue() {
        var laterFails = new Semaphore(0);
        Consumer<Integer> step =
                value -> {
                    if (value == 0) {
                        laterFails.acquireUninterruptibly();
                    }
                    laterFails.release();
                    throw new IllegalArgumentException("value " + value);
                };

        var failure =
                assertThrows(
                        IllegalArgumentException.class, () -> Parallel.forEach(2, upTo(9), step));
        assertEquals("value 0", failure.getMessage());
    }

    @Test
    void anInterruptedCallerStopsWaiting() {
        var end = new Semaphore(0);
        Thread.currentThread().interrupt();

        var failure =
                assertThrows(
                        MailException.class,
                        () -> Parallel.forEach(1, upTo(9), _ -> end.acquireUninterruptibly()));

        end.release();
        assertTrue(Thread.interrupted());
        assertEquals(MailError.UNAVAILABLE, failure.error());
    }

    @Test
    void aStepEndsByAResultOrByAFailure() {
        var succeeding = new FutureTask<>(() -> 1);
        var failing = new FutureTask<>(() -> Integer.parseInt("one"));
        assertFalse(Parallel.endsWithin(succeeding, Duration.ofMillis(1)));

        succeeding.run();
        failing.run();

        assertTrue(Parallel.endsWithin(succeeding, Duration.ZERO));
        assertTrue(Parallel.endsWithin(failing, Duration.ZERO));
        assertThrows(NumberFormatException.class, () -> Parallel.await(failing));
    }

    @Test
    void anInterruptEndsAWaitWithATimeLimit() {
        var neverRun = new FutureTask<>(() -> 1);
        Thread.currentThread().interrupt();

        assertThrows(MailException.class, () -> Parallel.endsWithin(neverRun, Duration.ofDays(1)));

        assertTrue(Thread.interrupted());
    }

    @Test
    void theStepsOfAStreamHaveTheLogFactsOfTheirCaller() {
        try (var _ = MDC.putCloseable("session", "s1")) {
            var facts = upTo(2).stream().gather(Parallel.mapping(2, _ -> MDC.get("session")));
            assertEquals(List.of("s1", "s1"), facts.toList());
        }
    }

    @Test
    void aTimerRunsWorkUntilItIsShutDown() {
        var runs = new Semaphore(0);
        try (var timer = Executors.newSingleThreadScheduledExecutor()) {
            assertTrue(Parallel.later(timer, Duration.ofMillis(1), runs::release));
            runs.acquireUninterruptibly();

            timer.shutdown();

            assertFalse(Parallel.later(timer, Duration.ZERO, runs::release));
        }
        assertEquals(0, runs.availablePermits());
    }

    @Test
    void aSimulationTakesTheStepsInTurn() {
        List<Integer> taken = new ArrayList<>();

        Parallel.inTurn(() -> Parallel.forEach(4, upTo(50), taken::add));

        assertEquals(upTo(50), taken);
    }
}
