package io.culver.search.extract;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.UncheckedIo;
import io.culver.runtime.Waits;
import io.culver.search.extract.sandbox.Confinement;
import io.culver.search.extract.wire.DocumentHead;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.extract.wire.WorkerExit;
import io.culver.search.limits.SearchLimits;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * A process that reads one document after another. It is killed if it takes too long, writes too
 * much, or its response is malformed. Its processor time counts, so that a busy machine makes no
 * document fail. Used by one thread at a time; any thread may kill it.
 */
final class Worker implements Closeable {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);

    /** Between checks of processor time and files. A bomb unpacks to about 100 MB meanwhile. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

    private final ScratchDirectory directory;
    private final Process process;
    private final boolean isOptimized;
    private final DataOutputStream out;
    private final DataInputStream in;
    private final ScheduledExecutorService timer;

    /** The limit for which it was killed. */
    private volatile Optional<SkipReason> exceeded = Optional.empty();

    private volatile boolean isKilled;

    /** The processor time of the process when it was last checked. */
    private volatile Duration processorTime = Duration.ZERO;

    private int documents;

    private Worker(
            ScratchDirectory directory,
            Process process,
            boolean isOptimized,
            ScheduledExecutorService timer) {
        this.isOptimized = isOptimized;
        this.directory = directory;
        this.process = process;
        this.timer = timer;
        this.out = new DataOutputStream(new BufferedOutputStream(process.getOutputStream()));
        this.in = new DataInputStream(new BufferedInputStream(process.getInputStream()));
    }

    /**
     * Starts a worker.
     *
     * @param timer kills the worker when it takes too long
     */
    static Worker start(
            WorkerSettings settings,
            Confinement confinement,
            boolean isOptimized,
            ScheduledExecutorService timer)
            throws IOException {
        var scratch = ScratchDirectory.create(settings);
        try {
            Process process =
                    WorkerCommand.start(settings, confinement, scratch.path(), isOptimized);
            return new Worker(scratch, process, isOptimized, timer);
        } catch (IOException e) {
            scratch.close();
            throw e;
        }
    }

    /** Whether it uses the optimizing compiler, whose time counts as that of the documents. */
    boolean isOptimized() {
        return isOptimized;
    }

    /** Whether its files are off the disk. */
    boolean isInMemory() {
        return directory.isInMemory();
    }

    /** Whether it has read as many documents as one worker should. */
    boolean isSpent() {
        return documents
                >= (isOptimized
                        ? SearchLimits.OPTIMIZED_WORKER_DOCUMENTS
                        : SearchLimits.WORKER_DOCUMENTS);
    }

    /** Waits until the worker is ready. False if it fails to start. */
    boolean isReady() {
        return answer(SearchLimits.WORKER_START, DocumentText.Parts.NONE).skipped().isEmpty();
    }

    /**
     * Reads a document.
     *
     * @throws MailException if the document's content cannot be read
     */
    DocumentText read(Document document) {
        documents++;
        Duration before = processorTime();
        Duration end = before.plus(document.time());
        long interval = CHECK_INTERVAL.toNanos();
        ScheduledFuture<?> checks =
                timer.scheduleWithFixedDelay(
                        () -> checkLimits(end), interval, interval, TimeUnit.NANOSECONDS);
        try {
            return exchange(document);
        } finally {
            checks.cancel(false);
            document.used().accept(processorTime().minus(before));
        }
    }

    private DocumentText exchange(Document document) {
        Duration wait = document.time().multipliedBy(SearchLimits.WORKER_WAIT_FACTOR);
        boolean isSent = false;
        try (InputStream octets = document.octets().get()) {
            document.head().writeTo(out);
            send(octets, wait);
            isSent = true;
        } catch (IOException _) {
            return failed(SkipReason.CRASH);
        } finally {
            if (!isSent) {
                kill(); // the worker would wait for the rest
            }
        }
        return answer(wait, document.parts());
    }

    private void send(InputStream octets, Duration time) throws IOException {
        while (true) {
            byte[] chunk = octets.readNBytes(DocumentHead.CHUNK_MAX);
            inTime(
                    time,
                    () -> {
                        out.writeInt(chunk.length);
                        out.write(chunk);
                        out.flush();
                        return chunk;
                    });
            if (chunk.length == 0) {
                return;
            }
        }
    }

    private DocumentText answer(Duration time, DocumentText.Parts parts) {
        try {
            while (true) {
                DocumentText.Frame frame = inTime(time, this::nextFrame);
                Optional<DocumentText> response = frame.response();
                if (response.isPresent()) {
                    return response.get();
                } else if (!parts.take(frame.text(), frame.isRunning())) {
                    kill();
                    return DocumentText.skipped(SkipReason.MESSAGE);
                }
            }
        } catch (RuntimeException e) {
            kill(); // it would send the rest in place of the next document's text
            throw e;
        } catch (StreamCorruptedException _) {
            return failed(SkipReason.ANSWER);
        } catch (IOException _) {
            return failed(SkipReason.CRASH);
        }
    }

    private DocumentText.Frame nextFrame() throws IOException {
        return DocumentText.Frame.readFrom(in, SearchLimits.ATTACHMENT_CHARS);
    }

    private <T> T inTime(Duration time, Step<T> step) throws IOException {
        ScheduledFuture<?> end =
                timer.schedule(
                        () -> killFor(SkipReason.TIME), time.toNanos(), TimeUnit.NANOSECONDS);
        try {
            return step.run();
        } finally {
            end.cancel(false);
        }
    }

    private void checkLimits(Duration end) {
        if (processorTime().compareTo(end) >= 0) {
            killFor(SkipReason.TIME);
        } else if (directory.isTooLarge()) {
            killFor(SkipReason.EXPANSION);
        }
    }

    /** Stays at the last known value after the process has ended. */
    private Duration processorTime() {
        process.info().totalCpuDuration().ifPresent(time -> processorTime = time);
        return processorTime;
    }

    private void killFor(SkipReason limit) {
        exceeded = Optional.of(limit);
        kill();
    }

    private DocumentText failed(SkipReason otherwise) {
        if (exceeded.isPresent()) {
            return DocumentText.skipped(exceeded.get());
        }
        Optional<WorkerExit> exit = exit();
        kill();
        return DocumentText.skipped(exit.map(this::reason).orElse(otherwise));
    }

    private Optional<WorkerExit> exit() {
        try {
            // A worker that is still alive then ends, and need not be waited for.
            process.getOutputStream().close();
            process.getInputStream().close();
        } catch (IOException _) {
            // It has ended.
        }
        boolean hasEnded =
                Waits.take(
                        () -> process.waitFor(EXIT_TIMEOUT),
                        () -> new MailException(MailError.UNAVAILABLE, "Search is stopping"));
        return hasEnded ? WorkerExit.of(process.exitValue()) : Optional.empty();
    }

    private SkipReason reason(WorkerExit exit) {
        return switch (exit) {
            case MEMORY -> SkipReason.MEMORY;
            case DEPTH -> SkipReason.EXPANSION;
            case ORPHAN -> SkipReason.CRASH;
            case DISK -> directory.isTooLarge() ? SkipReason.EXPANSION : SkipReason.START;
        };
    }

    /** The number of documents that were sent to this worker. */
    int documents() {
        return documents;
    }

    /** Whether the worker can read further documents. */
    boolean isAlive() {
        return !isKilled;
    }

    /** Kills the process. */
    void kill() {
        isKilled = true;
        process.destroyForcibly();
    }

    /** Kills the process and deletes its directory. */
    @Override
    public void close() {
        kill();
        Waits.within(EXIT_TIMEOUT, process::waitFor);
        UncheckedIo.run(directory::close);
    }

    /** An exchange with the worker that may hang. */
    private interface Step<T> {
        T run() throws IOException;
    }
}
