package io.culver.storage.embedded;

import io.culver.file.PrivateFiles;
import io.culver.model.UncheckedIo;
import io.culver.storage.FileScrub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins a {@link Scrub} when the time in the file {@code SCRUBBED} is an interval ago.
 * Thread-safe.
 */
final class ScrubSchedule implements FileScrub {
    private static final Logger log = LoggerFactory.getLogger(ScrubSchedule.class);

    private final Path mark;
    private final Duration interval;
    private final DiskCleaner cleaner;
    private final RocksGuard guard;
    private final BooleanSupplier isStopped;
    private final Function<List<ColumnFamily>, Scrub> scrubs;

    ScrubSchedule(
            EmbeddedConfig config,
            DiskCleaner cleaner,
            RocksGuard guard,
            BooleanSupplier isStopped,
            Function<List<ColumnFamily>, Scrub> scrubs) {
        this.mark = config.directory().resolve("SCRUBBED");
        this.interval = config.scrubInterval();
        this.cleaner = cleaner;
        this.guard = guard;
        this.isStopped = isStopped;
        this.scrubs = scrubs;
    }

    @Override
    public synchronized boolean runIfDue(Instant now) {
        if (interval.isZero()) {
            return false;
        }
        if (Files.notExists(mark)) {
            // Not at once: after an upgrade or a restore, the disk has other work.
            guard.ifOpen(() -> note(now));
            return false;
        }
        if (Duration.between(last(), now).abs().compareTo(interval) < 0) {
            return false;
        }
        log.atInfo().log("Scrubbing the store's files of deleted data");
        run(List.of(ColumnFamily.values()));
        guard.ifOpen(() -> note(now));
        log.atInfo().addKeyValue("deleted_before", now).log("Store's files are scrubbed");
        return true;
    }

    @Override
    public void runOnRegistry() {
        run(List.of(ColumnFamily.DEFAULT));
    }

    private synchronized void run(List<ColumnFamily> families) {
        try (Scrub scrub = scrubs.apply(families)) {
            cleaner.run(scrub, isStopped);
        }
    }

    private Instant last() {
        try {
            return Instant.parse(DataDirectory.text(mark).strip());
        } catch (IOException | DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }

    private void note(Instant time) {
        UncheckedIo.run(() -> PrivateFiles.write(mark, time + "\n"));
    }
}
