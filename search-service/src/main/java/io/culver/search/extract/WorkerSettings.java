package io.culver.search.extract;

import com.sun.management.OperatingSystemMXBean;
import io.culver.model.DataSize;
import io.culver.runtime.memory.Heap;
import io.culver.search.extract.worker.WorkerMain;
import io.culver.search.limits.SearchLimits;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The settings of {@link WorkerPool}.
 *
 * @param directory holds the documents that are being read
 * @param count the largest number of worker processes
 * @param heap the largest heap of each worker
 * @param idle the time after which an idle worker is stopped
 * @param main the main class of a worker
 * @param memory absent if the store is always plain
 */
public record WorkerSettings(
        Path directory,
        int count,
        DataSize heap,
        Duration idle,
        String main,
        Optional<Memory> memory) {
    /**
     * Where documents are read instead, unless the store is plain. Libraries write temporary files
     * that no cipher can reach. ADR 0137
     *
     * @param directory of a file system in memory, which other programs may use, too
     */
    public record Memory(Path directory, BooleanSupplier isStorePlain) {}

    public WorkerSettings(Path directory, int count, DataSize heap, Duration idle, String main) {
        this(directory, count, heap, idle, main, Optional.empty());
    }

    public WorkerSettings with(Memory other) {
        return new WorkerSettings(directory, count, heap, idle, main, Optional.of(other));
    }

    /** The directory in memory, if documents must stay off the disk now. */
    Optional<Path> requiredMemory() {
        return memory.filter(it -> !it.isStorePlain.getAsBoolean()).map(Memory::directory);
    }

    /** The defaults for this machine or container. */
    public static WorkerSettings of(Path directory) {
        int processors = Runtime.getRuntime().availableProcessors();
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                        .getTotalMemorySize();
        return new WorkerSettings(
                directory,
                count(processors, memory - Heap.ofThisProcess().size().octets()),
                SearchLimits.WORKER_HEAP,
                SearchLimits.WORKER_IDLE,
                WorkerMain.class.getName());
    }

    /**
     * One worker for two processors. More than two get at most half of the memory beside the heap,
     * or a container would be killed.
     */
    static int count(int processors, long octetsBesideHeap) {
        long fitting = octetsBesideHeap / 2 / SearchLimits.WORKER_HEAP.octets();
        return Math.clamp(processors / 2, 1, Math.clamp(fitting, 2, Integer.MAX_VALUE));
    }
}
