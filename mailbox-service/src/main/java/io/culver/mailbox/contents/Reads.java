package io.culver.mailbox.contents;

import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.time.Duration;
import java.util.concurrent.Future;

/** Reads of the store that another thread makes ahead. */
final class Reads {
    /**
     * A read that takes longer waits for a bucket, which must not keep other work from its place.
     */
    private static final Duration USUAL = Duration.ofMillis(100);

    private Reads() {}

    /** Waits for the result. Fails as the read did. */
    static <T> T await(Future<T> read) {
        return Parallel.endsWithin(read, USUAL)
                ? Parallel.await(read)
                : Step.elsewhere(() -> Parallel.await(read));
    }
}
