package io.culver.runtime.schedule;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for what other threads do, until the test's time limit interrupts it. */
final class Events {
    private Events() {}

    static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertFalse(Thread.interrupted());
            LockSupport.parkNanos(1_000_000);
        }
    }
}
