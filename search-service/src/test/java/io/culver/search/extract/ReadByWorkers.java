package io.culver.search.extract;

import io.culver.search.extract.sandbox.Confinement;
import io.culver.search.extract.wire.DocumentHead;
import io.culver.search.extract.wire.DocumentText;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Reads documents by worker processes, as the search service does. */
final class ReadByWorkers implements AutoCloseable {
    static final Duration LONG = Duration.ofSeconds(60);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final WorkerPool workers;
    private final AtomicReference<Duration> used = new AtomicReference<>(Duration.ZERO);

    ReadByWorkers(WorkerSettings settings) {
        workers = new WorkerPool(settings, timer);
    }

    ReadByWorkers(WorkerSettings settings, Confinement confinement) {
        workers = new WorkerPool(settings, new SandboxTrial(Optional.of(confinement)), timer);
    }

    /** Reads a document under a new key. */
    DocumentText read(String name, byte[] octets) {
        return read(name, () -> new ByteArrayInputStream(octets));
    }

    DocumentText read(String name, Supplier<InputStream> octets) {
        return read(UUID.randomUUID().toString(), name, octets, LONG);
    }

    DocumentText read(String key, String name, Supplier<InputStream> octets, Duration time) {
        var head = new DocumentHead(name, "application/octet-stream", false);
        return workers.read(
                new Document(key, head, octets, time, used::set, DocumentText.Parts.NONE));
    }

    /** Reads a document that has proved long. */
    DocumentText readLong(String name, byte[] octets, DocumentText.Parts parts) {
        var head = new DocumentHead(name, "application/octet-stream", true);
        return workers.read(
                new Document(
                        UUID.randomUUID().toString(),
                        head,
                        () -> new ByteArrayInputStream(octets),
                        LONG,
                        used::set,
                        parts));
    }

    /** The processor time that the last document took. */
    Duration used() {
        return used.get();
    }

    int count() {
        return workers.count();
    }

    @Override
    public void close() {
        workers.close();
        timer.shutdownNow();
    }
}
