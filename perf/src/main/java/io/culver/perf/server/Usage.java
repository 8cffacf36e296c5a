package io.culver.perf.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the threads of a process and of its descendants have used so far, from Linux's {@code
 * /proc}.
 */
public final class Usage {
    private final Map<Path, Cost> threads = new HashMap<>();
    private final long syncs;

    /**
     * What was used in some time.
     *
     * @param nanos processor time, with that of the compiler
     * @param compilerNanos that of the JVM's compilers
     * @param switches how often a thread got a processor
     */
    public record Cost(long nanos, long compilerNanos, long switches, long syncs) {
        private static final Cost NONE = new Cost(0, 0, 0, 0);

        private Cost plus(int factor, Cost other) {
            return new Cost(
                    nanos + factor * other.nanos,
                    compilerNanos + factor * other.compilerNanos,
                    switches + factor * other.switches,
                    syncs + factor * other.syncs);
        }

        /** The compilers' part of the processor time. */
        public double compilerPercent() {
            return 100.0 * compilerNanos / Math.max(1, nanos);
        }
    }

    /** The usage of a running process whose syncs are not counted. */
    public static Usage of(long pid) {
        return new Usage(
                ProcessHandle.of(pid)
                        .orElseThrow(
                                () -> new IllegalStateException("process " + pid + " has ended")),
                0);
    }

    Usage(ProcessHandle root, long syncs) {
        this.syncs = syncs;
        Stream.concat(Stream.of(root), root.descendants()).forEach(this::add);
        if (threads.isEmpty()) {
            throw new IllegalStateException(
                    "process " + root.pid() + " has ended, or the kernel has no schedstat");
        }
    }

    private void add(ProcessHandle process) {
        try (Stream<Path> all = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            all.forEach(this::add);
        } catch (IOException | UncheckedIOException _) {
            // It ended after it was listed.
        }
    }

    /** The fields are the time on a processor, the time waited for one, and the turns. */
    private void add(Path thread) {
        try {
            String[] fields = Files.readString(thread.resolve("schedstat")).strip().split(" ", -1);
            long nanos = Long.parseLong(fields[0]);
            boolean isCompiler = Files.readString(thread.resolve("comm")).contains(" CompilerThre");
            threads.put(
                    thread, new Cost(nanos, isCompiler ? nanos : 0, Long.parseLong(fields[2]), 0));
        } catch (IOException _) {
            // It ended after it was listed.
        }
    }

    /** Threads that have ended in between are left out. */
    public Cost since(Usage before) {
        var sum = new Cost(0, 0, 0, syncs - before.syncs);
        for (var thread : threads.entrySet()) {
            sum =
                    sum.plus(1, thread.getValue())
                            .plus(-1, before.threads.getOrDefault(thread.getKey(), Cost.NONE));
        }
        return sum;
    }
}
