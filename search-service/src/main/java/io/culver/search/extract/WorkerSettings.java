package io.culver.search.extract;

import com.sun.management.OperatingSystemMXBean;
import io.culver.model.DataSize;
import io.culver.search.extract.worker.WorkerMain;
import io.culver.search.limits.SearchLimits;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of {@link WorkerPool}.
 *
 * @param directory holds the documents that are being read
 * @param count the largest number of worker processes
 * @param heap the largest heap of each worker
 * @param idle the time after which an idle worker is stopped
 * @param main the main class of a worker
 */
public record WorkerSettings(Path directory, int count, DataSize heap, Duration idle, String main) {
    /** The defaults for this machine or container. */
    public static WorkerSettings of(Path directory) {
        int processors = Runtime.getRuntime().availableProcessors();
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                        .getTotalMemorySize();
        return new WorkerSettings(
                directory,
                count(processors, memory - Runtime.getRuntime().maxMemory()),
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
