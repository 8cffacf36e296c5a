package io.culver.mailbox.store.encryption;

import io.culver.model.Release;
import io.culver.model.time.Clocks;
import io.culver.storage.StoreMarks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * Whether no node of 0.7 can read the store any more. Caches the answer, as logins need it.
 * Thread-safe.
 */
final class Finalization implements BooleanSupplier {
    private static final Duration KEPT = Duration.ofSeconds(1);

    private final StoreMarks marks;
    private final Clock clock;
    private volatile boolean isFinalized;
    private volatile Instant until = Instant.MIN;

    Finalization(StoreMarks marks, Clock clock) {
        this.marks = marks;
        this.clock = clock;
    }

    @Override
    public boolean getAsBoolean() {
        return isFinalized || (!Clocks.neverBack(clock).instant().isBefore(until) && read());
    }

    /** Without the cache. */
    boolean read() {
        isFinalized = !marks.release().isBefore(Release.V0_8);
        until = Clocks.neverBack(clock).instant().plus(KEPT);
        return isFinalized;
    }
}
