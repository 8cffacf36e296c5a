package io.culver.transfer.mail;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.transfer.grpc.AccountMail;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Uploads batches, a few at a time. While the messages of one batch are committed, those of the
 * next ones are transferred and stored, but they become visible only afterwards: so messages keep
 * their order. After a failure, no further batch is committed.
 */
final class UploadQueue {
    /** One that is committed, one that the service stores, and one that is being transferred. */
    private static final int AT_ONCE = 3;

    private final AccountMail mail;
    private final Consumer<UploadBatch.Result> results;
    private final Deque<FutureTask<UploadBatch.Result>> underWay = new ArrayDeque<>();

    /** Null while nothing has failed. */
    private @Nullable RuntimeException failure;

    /**
     * Creates an empty queue.
     *
     * @param results gets the result of each batch, in their order
     */
    UploadQueue(AccountMail mail, Consumer<UploadBatch.Result> results) {
        this.mail = mail;
        this.results = results;
    }

    /**
     * Begins to upload a batch as soon as fewer than the maximum are under way. Throws the failure
     * of an earlier one.
     */
    void add(UploadBatch batch) {
        // A large message takes memory, and the whole deadline of a call on a slow line.
        awaitAllBut(batch.isLarge() ? 0 : AT_ONCE - 1);
        FutureTask<UploadBatch.Result> previous = underWay.peekLast();
        Runnable turn = previous == null ? () -> {} : () -> await(previous);
        var task = new FutureTask<>(() -> batch.send(mail, turn));
        Thread.ofVirtual().name("import").start(task);
        underWay.add(task);
    }

    /** Waits until all batches have ended. Throws the first failure. */
    void awaitAll() {
        awaitAllBut(0);
    }

    private void awaitAllBut(int rest) {
        RuntimeException earlier = failure;
        if (earlier != null) {
            throw earlier;
        }
        while (underWay.size() > rest) {
            try {
                results.accept(await(underWay.element()));
            } catch (RuntimeException e) {
                failure = e;
                underWay.forEach(task -> task.cancel(true));
                throw e;
            }
            underWay.remove();
        }
    }

    private static UploadBatch.Result await(FutureTask<UploadBatch.Result> task) {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof MailException refusal
                    ? refusal
                    : new IllegalStateException("import failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MailException(MailError.OUTCOME_UNKNOWN, "interrupted");
        }
    }
}
