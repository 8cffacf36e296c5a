package io.culver.node.admin.figures;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The one row to which all nodes add their figures.
 *
 * @param reports the last one of each process, newest first
 */
public record StoredDay(List<Hour> hours, List<Report> reports) {
    static final StoredDay NONE = new StoredDay(List.of(), List.of());

    /**
     * What a process has last added.
     *
     * @param deliveries since its start, so that a repeated write adds none twice
     */
    public record Report(long process, Instant time, long deliveries, Disk disk) {}

    Optional<Report> reportOf(long process) {
        return reports.stream().filter(it -> it.process == process).findAny();
    }

    Hour at(Instant begin) {
        return hours.stream()
                .filter(it -> it.begin().equals(begin))
                .findAny()
                .orElse(Hour.unknown(begin));
    }

    StoredDay plus(Hour more, Report report) {
        Instant begin = more.begin();
        Stream<Hour> otherHours =
                hours.stream()
                        .filter(it -> !it.begin().equals(begin))
                        .sorted(
                                Comparator.comparing(
                                        it -> Duration.between(it.begin(), begin).abs()));
        Stream<Report> otherReports = reports.stream().filter(it -> it.process != report.process);
        return new StoredDay(
                Stream.concat(Stream.of(at(begin).plus(more)), otherHours)
                        .limit(FigureLimits.STORED_HOURS)
                        .toList(),
                Stream.concat(Stream.of(report), otherReports)
                        .limit(FigureLimits.REPORTS)
                        .toList());
    }

    /** Oldest first, up to the hour that has begun. */
    List<Hour> hoursUntil(Instant now) {
        return Stream.iterate(
                        now.truncatedTo(ChronoUnit.HOURS), it -> it.minus(Duration.ofHours(1)))
                .limit(FigureLimits.SHOWN_HOURS)
                .map(this::at)
                .toList()
                .reversed();
    }

    /** One for each node that still reports, also if it was restarted. */
    List<Disk> disks(Instant now) {
        Map<String, Disk> latest = new TreeMap<>();
        for (Report it : reports) {
            if (it.time.plus(FigureLimits.REPORT_AGE).isAfter(now)) {
                latest.putIfAbsent(it.disk.node().orElse(""), it.disk);
            }
        }
        return List.copyOf(latest.values());
    }
}
