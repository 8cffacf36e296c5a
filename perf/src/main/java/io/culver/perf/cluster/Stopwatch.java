package io.culver.perf.cluster;

import io.culver.perf.server.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures the processor time of some processes from its creation on. */
final class Stopwatch {
    private static final double NANOS_IN_MILLI = 1e6;

    private final List<Watched> processes = new ArrayList<>();
    private final long begin;

    private record Watched(long pid, String figure, Usage before) {}

    /**
     * What was used in some time.
     *
     * @param work milliseconds by process, without its compilers
     */
    record Lap(Figures work, double compilerMillis, double millis) {

        Lap plus(String process, Usage.Cost cost) {
            double own = (double) (cost.nanos() - cost.compilerNanos()) / NANOS_IN_MILLI;
            return new Lap(
                    work.plus(process, own).plus(Figures.ALL, own),
                    compilerMillis + (double) cost.compilerNanos() / NANOS_IN_MILLI,
                    millis);
        }

        /** The busy cores of each process. */
        Figures cores() {
            return work.times(1 / millis);
        }

        /** The times without what the processes would have used anyway. */
        Figures beyond(Figures idleCores) {
            return work.minus(idleCores.times(millis)).plus(Figures.COMPILERS, compilerMillis);
        }
    }

    /** Takes the ids of processes, each with the figure to which its time is added. */
    Stopwatch(Map<Long, String> figures) {
        begin = System.nanoTime();
        figures.forEach((pid, figure) -> processes.add(new Watched(pid, figure, Usage.of(pid))));
    }

    Lap read() {
        var lap = new Lap(Figures.NONE, 0, (double) (System.nanoTime() - begin) / NANOS_IN_MILLI);
        for (Watched it : processes) {
            lap = lap.plus(it.figure, Usage.of(it.pid).since(it.before));
        }
        return lap;
    }
}
