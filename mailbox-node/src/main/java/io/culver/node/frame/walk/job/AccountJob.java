package io.culver.node.frame.walk.job;

import io.culver.node.frame.api.Relay;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Work on one account that can be repeated. It ends if the consumer of its news throws.
 *
 * @param name the same on all nodes
 * @param atOnce accounts that each node works on at the same time, for one command
 */
public record AccountJob(
        String name, Kind kind, int atOnce, BiConsumer<JobOrder, Consumer<News>> work) {
    /** How a job is run. */
    public enum Kind {
        /** Uses the store after the commands that wait, and is never interrupted. */
        STORE,
        /** Waits for other processes without a work slot, and can be interrupted. */
        WAITING
    }

    /** Runs the job on this node. */
    public void run(JobOrder order, Consumer<News> out) {
        if (kind == Kind.STORE) {
            work.accept(order, out);
            return;
        }
        var passed = new AtomicLong();
        var made = new AtomicLong();
        // A relay repeats its latest report, but a note must be passed on once.
        Relay.run(
                Map.entry(0L, News.NONE),
                it ->
                        out.accept(
                                passed.getAndSet(it.getKey()) == it.getKey()
                                        ? News.NONE
                                        : it.getValue()),
                report -> {
                    work.accept(order, it -> report.accept(Map.entry(made.incrementAndGet(), it)));
                    return Map.entry(0L, News.NONE);
                });
    }
}
