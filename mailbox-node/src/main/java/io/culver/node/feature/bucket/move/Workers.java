package io.culver.node.feature.bucket.move;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import io.culver.runtime.Waits;
import io.culver.runtime.schedule.Step;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Visits a few accounts at once. For one thread, which closes it to wait for the last. */
final class Workers implements AutoCloseable {
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore free;
    private final Consumer<AccountId> visit;
    private final BiConsumer<AccountId, RuntimeException> failures;

    /**
     * @param failures called from any thread; not for accounts that were deleted
     */
    Workers(
            int count,
            Consumer<AccountId> visit,
            BiConsumer<AccountId, RuntimeException> failures) {
        this.free = new Semaphore(count);
        this.visit = visit;
        this.failures = failures;
    }

    /**
     * Waits for a free worker. Throws {@link CancellationException} if the thread is interrupted.
     */
    void begin(AccountId account) {
        Waits.acquire(free);
        Runnable step = Step.next(() -> visit.accept(account));
        Parallel.start(threads, () -> run(account, step));
    }

    private void run(AccountId account, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            if (!(e instanceof MailException it && it.error() == MailError.NO_SUCH_ACCOUNT)) {
                failures.accept(account, e);
            }
        } finally {
            free.release();
        }
    }

    /** Interrupts the visits if this thread is interrupted. */
    @Override
    public void close() {
        threads.close();
    }
}
