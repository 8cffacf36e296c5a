package io.culver.node.feature.bucket.move;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.walk.NodeJobs;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.runtime.Waits;
import io.culver.storage.bucket.BucketException;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;

/**
 * Has the node of each account visit it for a command. The labels store how far each account is.
 * Thread-safe.
 */
public final class SharedVisits {
    /** Moves or returns the mail of an account, for a command that began at this time. */
    public interface Work {
        void visit(AccountId account, Instant begun, Tally tally);
    }

    private final NodeJobs jobs;
    private final Work work;
    private final AccountJob job;
    private final Semaphore free = new Semaphore(ObjectLimits.PARCELS_AT_ONCE, true);

    public SharedVisits(String name, NodeJobs jobs, MeterRegistry meters, Work work) {
        this.jobs = jobs;
        this.work = work;
        job =
                jobs.offer(
                        new AccountJob(
                                name,
                                AccountJob.Kind.WAITING,
                                ObjectLimits.PARCELS_AT_ONCE,
                                (order, out) -> {
                                    var tally = new Tally(meters);
                                    try {
                                        visitHere(
                                                order.account(),
                                                Instant.parse(order.argument()),
                                                tally);
                                    } catch (BucketException | CancellationException e) {
                                        throw new MailException(
                                                MailError.UNAVAILABLE,
                                                String.valueOf(e.getMessage()));
                                    } finally {
                                        out.accept(tally.toNews());
                                    }
                                }));
    }

    int atOnce() {
        return job.atOnce() * jobs.nodeCount();
    }

    void visit(AccountId account, Instant begun, Tally tally) {
        if (!jobs.tryElsewhere(
                job, new JobOrder(account, Optional.empty(), begun.toString()), tally::merge)) {
            visitHere(account, begun, tally);
        }
    }

    private void visitHere(AccountId account, Instant begun, Tally tally) {
        Waits.acquire(free);
        try {
            work.visit(account, begun, tally);
        } finally {
            free.release();
        }
    }
}
