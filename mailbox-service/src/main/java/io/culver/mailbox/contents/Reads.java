package io.culver.mailbox.contents;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Reads of the store that another thread makes ahead. */
final class Reads {
    private Reads() {}

    /** Waits for the result. Fails as the read did. */
    static <T> T await(Future<T> read) {
        try {
            return read.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof MailException refusal) {
                throw refusal;
            }
            throw new IllegalStateException("reading ahead failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MailException(MailError.UNAVAILABLE, "Interrupted while reading");
        }
    }
}
