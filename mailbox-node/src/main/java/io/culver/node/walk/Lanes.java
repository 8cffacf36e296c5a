package io.culver.node.walk;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.walk.job.AccountJob;
import io.culver.node.walk.job.JobOrder;
import io.culver.node.walk.job.News;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The jobs of one walk. They run concurrently, but are reported in their order. Each node's jobs
 * also begin in order, so none waits for a later one. For one thread.
 */
final class Lanes implements AutoCloseable {
    private final NodeJobs jobs;
    private final AccountJob job;
    private final String argument;
    private final WalkListener listener;
    private final Map<Optional<String>, ExecutorService> byNode = new HashMap<>();
    private final Deque<Visit> unreported = new ArrayDeque<>();

    /** Visits with a higher number must end. */
    private final AtomicLong lastWanted = new AtomicLong(Long.MAX_VALUE);

    private long begun;

    Lanes(NodeJobs jobs, AccountJob job, String argument, WalkListener listener) {
        this.jobs = jobs;
        this.job = job;
        this.argument = argument;
        this.listener = listener;
    }

    void add(DirectoryOrder.Listed account) {
        var visit = new Visit(++begun, account);
        unreported.add(visit);
        byNode.computeIfAbsent(
                        jobs.otherNode(job, account.account()),
                        _ ->
                                Executors.newFixedThreadPool(
                                        job.atOnce(), Thread.ofVirtual().factory()))
                .execute(visit);
        if (unreported.size() > WalkLimits.AHEAD) {
            unreported.remove().report();
        }
    }

    /** Waits for all jobs. Fails as the first one that has failed. */
    void finish() {
        while (!unreported.isEmpty()) {
            unreported.remove().report();
        }
    }

    /** Ends the jobs that still run, and waits for them. */
    @Override
    public void close() {
        lastWanted.set(0);
        byNode.values().forEach(ExecutorService::close);
    }

    private final class Visit implements Runnable {
        private final long number;
        private final DirectoryOrder.Listed account;

        /** An empty report is the end. */
        private final BlockingQueue<Optional<News>> reports = new LinkedBlockingQueue<>();

        private final Semaphore room = new Semaphore(WalkLimits.WAITING_NOTES);
        private volatile News totals = News.NONE;
        private volatile Optional<RuntimeException> failure = Optional.empty();

        Visit(long number, DirectoryOrder.Listed account) {
            this.number = number;
            this.account = account;
        }

        @Override
        public void run() {
            try {
                requireWanted();
                jobs.run(
                        job,
                        new JobOrder(account.account(), Optional.of(account.login()), argument),
                        this::take);
            } catch (RuntimeException | Error e) {
                failure =
                        Optional.of(
                                e instanceof RuntimeException it
                                        ? it
                                        : new IllegalStateException("a job failed", e));
                if (!isDeleted()) {
                    lastWanted.accumulateAndGet(number, Math::min);
                }
            } finally {
                reports.add(Optional.empty());
            }
        }

        private boolean isDeleted() {
            return failure.filter(it ->
                            it instanceof MailException e && e.error() == MailError.NO_SUCH_ACCOUNT)
                    .isPresent();
        }

        private void requireWanted() {
            if (number > lastWanted.get()) {
                throw new CancellationException("the walk has ended");
            }
        }

        private void take(News news) {
            requireWanted();
            if (!news.counts().isEmpty()) {
                totals = news;
            }
            try {
                while (news.note().isPresent()
                        && !room.tryAcquire(WalkLimits.WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                    requireWanted();
                }
            } catch (InterruptedException _) {
                throw interrupted();
            }
            if (news.note().isPresent()) {
                reports.add(Optional.of(news));
            }
        }

        void report() {
            for (Optional<News> next = next(); next.isPresent(); next = next()) {
                next.get().note().ifPresent(_ -> room.release());
                listener.news(account.login(), next.get());
            }
            if (failure.isEmpty()) {
                listener.ended(account.login(), totals, account.position());
            } else if (!isDeleted()) {
                throw failure.orElseThrow();
            }
        }

        private Optional<News> next() {
            try {
                return Objects.requireNonNullElse(
                        reports.poll(WalkLimits.WAIT.toMillis(), TimeUnit.MILLISECONDS),
                        Optional.of(totals));
            } catch (InterruptedException _) {
                throw interrupted();
            }
        }
    }

    private static MailException interrupted() {
        Thread.currentThread().interrupt();
        return new MailException(MailError.UNAVAILABLE, "Interrupted");
    }
}
