package io.culver.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class WaitsTest {
    private static final Duration BRIEF = Duration.ofMillis(5);
    private static final Duration ENDLESS = Duration.ofDays(1);

    @Test
    void reportsWhetherAWaitHasSucceeded() {
        var permits = new Semaphore(2);
        Waits.acquire(permits);
        assertTrue(Waits.within(ENDLESS, permits::tryAcquire));
        assertFalse(Waits.within(BRIEF, permits::tryAcquire));
    }

    @Test
    void oneInterruptEndsAllWaitsAndTakesNoPermit() {
        var permits = new Semaphore(1);
        Thread.currentThread().interrupt();

        assertFalse(Waits.within(ENDLESS, permits::tryAcquire));
        assertThrows(CancellationException.class, () -> Waits.acquire(permits));
        assertFalse(Waits.until(permits::acquire));
        assertThrows(IOException.class, () -> Waits.until(permits::acquire, IOException::new));
        assertThrows(MailException.class, () -> Waits.withinOrFail(ENDLESS, permits::tryAcquire));
        Waits.pause(ENDLESS);

        assertTrue(Thread.interrupted());
        assertEquals(1, permits.availablePermits());
    }

    @Test
    void aStrayWakeUpDoesNotEndAPause() {
        long end = System.nanoTime() + BRIEF.toNanos();
        LockSupport.unpark(Thread.currentThread());

        Waits.pauseUntil(end);

        assertTrue(System.nanoTime() - end >= 0);
    }
}
