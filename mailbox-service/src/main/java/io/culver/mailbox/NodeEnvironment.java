package io.culver.mailbox;

import io.culver.mailbox.grpc.Streaming;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.round.Rounds;
import io.culver.runtime.schedule.Scheduler;
import io.culver.runtime.schedule.Workload;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Tracer;
import java.time.Clock;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * What the core and the topics of a mailbox node run in.
 *
 * @param peers the other nodes, which are notified of changes to accounts that belong to them
 * @param random for ids, salts and keys; must be cryptographically secure
 */
public record NodeEnvironment(
        Peers peers,
        NodeThreads threads,
        Workload workload,
        Clock clock,
        RandomGenerator random,
        MeterRegistry meters,
        Tracer tracer) {
    /** With new threads, which {@link MailboxService#close} ends. */
    public static NodeEnvironment of(
            Peers peers, Clock clock, RandomGenerator random, MeterRegistry meters, Tracer tracer) {
        var workload = new Workload(Scheduler.OF_THIS_PROCESS);
        Gauge.builder("culver_work_running", workload, Workload::running).register(meters);
        Gauge.builder("culver_work_waiting", workload, Workload::waiting).register(meters);
        FunctionCounter.builder(
                        "culver_work_delay_seconds_total",
                        workload,
                        it -> it.delayed().toMillis() / 1000.0)
                .register(meters);
        return new NodeEnvironment(
                peers, new NodeThreads(), workload, clock, random, meters, tracer);
    }

    /** Runs a task on the calling thread, after the commands that wait. */
    public Executor background() {
        return workload.inBackground(Runnable::run);
    }

    public Rounds rounds() {
        return new Rounds(background(), peers, threads::pause, meters);
    }

    public Streaming streaming() {
        return new Streaming(threads.calls());
    }
}
