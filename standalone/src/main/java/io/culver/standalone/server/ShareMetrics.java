package io.culver.standalone.server;

import io.culver.runtime.memory.TransferMemory;
import io.culver.runtime.schedule.Scheduler;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** The metrics of how a process shares its processor and memory. */
final class ShareMetrics {
    private ShareMetrics() {}

    static void register(SpareCarriers carriers, MeterRegistry meters) {
        TransferMemory memory = TransferMemory.OF_THIS_PROCESS;
        Gauge.builder("culver_transfer_memory_bytes", memory, TransferMemory::used)
                .register(meters);
        Gauge.builder("culver_transfer_memory_limit_bytes", memory, TransferMemory::limit)
                .register(meters);
        FunctionCounter.builder("culver_transfer_refusals_total", memory, TransferMemory::refusals)
                .register(meters);
        FunctionCounter.builder(
                        "culver_computing_delay_seconds_total",
                        Scheduler.OF_THIS_PROCESS,
                        it -> it.delayed().toMillis() / 1000.0)
                .register(meters);
        Gauge.builder("culver_spare_carriers", carriers, SpareCarriers::added).register(meters);
    }
}
