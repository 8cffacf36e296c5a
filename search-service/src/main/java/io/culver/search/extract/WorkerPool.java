package io.culver.search.extract;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Waits;
import io.culver.search.extract.sandbox.Confinement;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads documents in a few worker processes, which are started on demand and stopped when idle. A
 * worker that fails is replaced, and a document that makes workers fail is skipped for a while.
 * Thread-safe.
 */
public final class WorkerPool implements DocumentReader, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(WorkerPool.class);

    private final WorkerSettings settings;
    private final SandboxTrial sandbox;
    private final ScheduledExecutorService timer;

    /** Fair, so that an account with many documents does not block others. */
    private final Semaphore permits;

    private final Deque<Worker> idle = new ArrayDeque<>();
    private final Set<Worker> running = new HashSet<>();
    private boolean isClosed;

    /**
     * Whether the next worker replaces one that was never idle until it was spent. Only then does
     * the optimizing compiler pay.
     */
    private boolean isBusy;

    /** Why documents are skipped that made workers fail, by the key of the document. */
    private final Cache<String, SkipReason> fatal =
            Caffeine.newBuilder()
                    .maximumSize(SearchLimits.SKIPPED_DOCUMENTS)
                    .expireAfterWrite(SearchLimits.SKIPPED_FOR)
                    .build();

    /**
     * Creates a pool without workers.
     *
     * @param timer kills workers that take too long
     */
    public WorkerPool(WorkerSettings settings, ScheduledExecutorService timer) {
        this(settings, SandboxTrial.OF_THIS_PROCESS, timer);
    }

    WorkerPool(WorkerSettings settings, SandboxTrial sandbox, ScheduledExecutorService timer) {
        this.settings = settings;
        this.sandbox = sandbox;
        this.timer = timer;
        this.permits = new Semaphore(settings.count(), true);
        try {
            ScratchDirectory.clear(settings);
        } catch (IOException e) {
            log.atWarn().setCause(e).log("Temporary files of attachments could not be deleted");
        }
    }

    /** The number of worker processes. */
    public synchronized int count() {
        return running.size();
    }

    @Override
    public DocumentText read(Document document) {
        SkipReason known = fatal.getIfPresent(document.key());
        if (known != null) {
            return DocumentText.skipped(known);
        }
        Waits.until(permits::acquire, WorkerPool::stopping);
        try {
            return readByAny(document);
        } finally {
            permits.release();
        }
    }

    /** Retries a crash at once: its caller must not answer a search without the document. */
    private DocumentText readByAny(Document document) {
        int crashes = 0;
        while (true) {
            Optional<Worker> worker = acquire();
            if (worker.isEmpty()) {
                return DocumentText.skipped(SkipReason.START);
            }
            boolean isFresh = worker.get().documents() == 0;
            Reading reading = readBy(worker.get(), document);
            DocumentText text = reading.text;
            if (reading.isWorkerAlive || text.skipped().isEmpty()) {
                return text;
            }
            SkipReason reason = text.skipped().get();
            if (reason == SkipReason.START) {
                log.atWarn()
                        .log(
                                "Attachment could not be written for its worker; it is read again later");
                return text;
            } else if (reason == SkipReason.MESSAGE) {
                return text; // the caller wants no more
            }
            // A used worker may have failed because of earlier documents: this one is tried again.
            // So it is if the compiler may have taken its time.
            boolean counts = !worker.get().isOptimized() && (isFresh || reason == SkipReason.TIME);
            if (counts && (!reason.isCrash() || ++crashes > SearchLimits.CRASH_RETRIES)) {
                fatal.put(document.key(), reason);
                return text;
            }
            document.parts().restart();
        }
    }

    /**
     * What a worker returned.
     *
     * @param isWorkerAlive before it was released, which ends a worker after its last document
     */
    private record Reading(DocumentText text, boolean isWorkerAlive) {}

    private Reading readBy(Worker worker, Document document) {
        try {
            DocumentText text = worker.read(document);
            refuseIfClosed();
            return new Reading(text, worker.isAlive());
        } finally {
            release(worker);
        }
    }

    /** Returns an idle worker or a new one; absent if none can be started. */
    private Optional<Worker> acquire() {
        for (Optional<Worker> next = takeIdle(); next.isPresent(); next = takeIdle()) {
            if (next.get().isInMemory() == settings.requiredMemory().isPresent()) {
                return next;
            }
            stop(next.get()); // the mailbox nodes have reported otherwise since its start
        }
        Worker started;
        try {
            started = start(sandbox.run());
        } catch (IOException e) {
            log.atWarn()
                    .setCause(e)
                    .log("Attachment worker failed to start; the attachment is read again later");
            return Optional.empty();
        }
        if (started.isReady()) {
            return Optional.of(started);
        }
        stop(started);
        refuseIfClosed();
        log.atWarn().log("Attachment worker failed to start; the attachment is read again later");
        return Optional.empty();
    }

    private synchronized Optional<Worker> takeIdle() {
        refuseIfClosed();
        return Optional.ofNullable(idle.poll());
    }

    /** Synchronized with {@link #close}, so that no process is left behind. */
    private synchronized Worker start(Confinement confinement) throws IOException {
        refuseIfClosed();
        Worker started = Worker.start(settings, confinement, isBusy, timer);
        isBusy = false;
        running.add(started);
        return started;
    }

    private void release(Worker worker) {
        if (worker.isAlive() && worker.isSpent()) {
            noteBusy();
        }
        boolean isReusable = worker.isAlive() && !worker.isSpent();
        if (!isReusable || !makeIdle(worker)) {
            stop(worker);
        }
    }

    private synchronized void noteBusy() {
        isBusy = SearchLimits.OPTIMIZES_WORKERS;
    }

    private synchronized boolean makeIdle(Worker worker) {
        if (isClosed) {
            return false;
        }
        idle.push(worker);
        int documents = worker.documents();
        var _ =
                timer.schedule(
                        () -> stopIfIdle(worker, documents),
                        settings.idle().toMillis(),
                        TimeUnit.MILLISECONDS);
        return true;
    }

    private void stopIfIdle(Worker worker, int documents) {
        boolean isIdle;
        synchronized (this) {
            isIdle = worker.documents() == documents && idle.remove(worker);
        }
        if (isIdle) {
            // Stopping waits for the process, which the timer must not do.
            Thread.startVirtualThread(() -> stop(worker));
        }
    }

    private void stop(Worker worker) {
        boolean isRunning;
        synchronized (this) {
            isRunning = running.remove(worker);
        }
        if (isRunning) { // otherwise close() stops the worker
            worker.close();
        }
    }

    private synchronized void refuseIfClosed() {
        if (isClosed) {
            throw stopping();
        }
    }

    private static MailException stopping() {
        return new MailException(MailError.UNAVAILABLE, "Search is stopping");
    }

    /** Kills all workers. Calls in progress fail with UNAVAILABLE. */
    @Override
    public void close() {
        Set<Worker> last;
        synchronized (this) {
            isClosed = true;
            last = Set.copyOf(running);
            running.clear();
            idle.clear();
        }
        last.forEach(Worker::close);
    }
}
