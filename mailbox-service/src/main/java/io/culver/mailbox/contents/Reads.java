package io.culver.mailbox.contents;

import io.culver.mailbox.work.Step;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads of the store that another thread makes ahead. */
final class Reads {
    /**
     * A read that takes longer waits for a bucket, which must not keep other work from its place.
     */
    private static final Duration USUAL = Duration.ofMillis(100);

    private Reads() {}

    /** Waits for the result. Fails as the read did. */
    static <T> T await(Future<T> read) {
        try {
            return await(read, USUAL.toNanos());
        } catch (TimeoutException _) {
            return Step.elsewhere(() -> awaitEnd(read));
        }
    }

    private static <T> T awaitEnd(Future<T> read) {
        try {
            return await(read, Long.MAX_VALUE);
        } catch (TimeoutException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static <T> T await(Future<T> read, long nanos) throws TimeoutException {
        try {
            return read.get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof MailException refusal) {
                throw refusal;
            }
            throw new IllegalStateException("reading ahead failed", e.getCause());
        } catch (InterruptedException e) {
            throw MailException.interrupted();
        }
    }
}
