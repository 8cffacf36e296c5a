package io.culver.node.admin.figures;

import io.culver.accounts.store.Registry;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Adds what one process has measured to the {@link StoredDay}. Thread-safe. */
final class DayRecorder {
    private static final String ROW = "day";

    private final Table<StoredDay> table;
    private final LongSupplier deliveries;
    private final Supplier<Disk> disk;
    private final Clock clock;
    private final RandomGenerator random;

    /** Tells this process from all others; 0 until its first report. */
    private volatile long process;

    /** The deliveries that the row is known to have, in case it drops this process's report. */
    private volatile long saved;

    /** What one node measures for all. */
    record Levels(Optional<AccountTotals.Total> total, Optional<Long> connections) {
        static final Levels NONE = new Levels(Optional.empty(), Optional.empty());
    }

    DayRecorder(
            Registry registry,
            LongSupplier deliveries,
            Supplier<Disk> disk,
            Clock clock,
            RandomGenerator random) {
        this.table = new Table<>(registry, FigureSections.DAY.at(), StoredDay.class);
        this.deliveries = deliveries;
        this.disk = disk;
        this.clock = clock;
        this.random = random;
    }

    synchronized void save(Levels levels) {
        if (process == 0) {
            process = random.nextLong(1, Long.MAX_VALUE);
        }
        StoredDay.Report report = report();
        table.deleteIfDamaged(ROW);
        table.update(ROW, row -> Optional.of(merge(row, report, levels)));
        saved = report.deliveries();
    }

    boolean hasUnsaved() {
        return deliveries.getAsLong() > saved;
    }

    /** The row as {@link #save} would leave it. So a disk shows although it takes no write. */
    StoredDay read(Levels levels) {
        return merge(table.findIfSound(ROW), report(), levels);
    }

    private StoredDay.Report report() {
        return new StoredDay.Report(
                process,
                clock.instant().truncatedTo(ChronoUnit.MILLIS),
                deliveries.getAsLong(),
                disk.get());
    }

    private StoredDay merge(Optional<StoredDay> row, StoredDay.Report report, Levels levels) {
        StoredDay day = row.orElse(StoredDay.NONE);
        long known = day.reportOf(report.process()).map(StoredDay.Report::deliveries).orElse(saved);
        var more =
                new Hour(
                        report.time().truncatedTo(ChronoUnit.HOURS),
                        levels.total.map(AccountTotals.Total::accounts),
                        levels.total.map(AccountTotals.Total::storage),
                        levels.connections,
                        Optional.of(report.deliveries() - known));
        return day.plus(more, report);
    }
}
