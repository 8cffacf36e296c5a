package io.culver.node.frame.walk;

import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import io.culver.runtime.Parallel;
import io.culver.runtime.Waits;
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
import java.util.function.Consumer;

/**
 * Runs the job of one walk on many accounts at once, and reports the results in the order in which
 * the accounts were added. For one thread, on which it also calls the listener.
 *
 * <p>Each node that runs jobs has a lane: a pool of {@link AccountJob#atOnce} threads. A lane
 * begins its visits in order, so no visit waits for a later one. The first failure cancels all
 * later visits, and is thrown once the earlier ones are reported.
 */
final class Lanes implements AutoCloseable {
    private final NodeJobs jobs;
    private final AccountJob job;

    /** By the node that runs the job; the key of this node is empty. */
    private final Map<Optional<String>, ExecutorService> lanes = new HashMap<>();

    private final Deque<Visit> unreported = new ArrayDeque<>();

    /** Visits with a higher number are cancelled. */
    private final AtomicLong lastWanted = new AtomicLong(Long.MAX_VALUE);

    private long added;

    Lanes(NodeJobs jobs, AccountJob job) {
        this.jobs = jobs;
        this.job = job;
    }

    /**
     * Queues the job for an account. If the walk is far ahead, waits for the oldest visit and
     * reports it.
     */
    void add(
            JobOrder order,
            Consumer<News> onNews,
            Consumer<News> onEnd,
            Consumer<MailException> onMissingKey) {
        var visit = new Visit(++added, order, onNews, onEnd, onMissingKey);
        unreported.add(visit);
        Optional<String> node = jobs.otherNode(job, order.account());
        Parallel.start(lanes.computeIfAbsent(node, _ -> newLane()), visit);
        if (unreported.size() > WalkLimits.AHEAD) {
            unreported.remove().report();
        }
    }

    private ExecutorService newLane() {
        return Executors.newFixedThreadPool(job.atOnce(), Thread.ofVirtual().factory());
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
        lanes.values().forEach(ExecutorService::close);
    }

    /**
     * The job on one account. A thread of its lane calls {@link #run}, and the walk's thread calls
     * {@link #report}.
     */
    private final class Visit implements Runnable {
        private final long number;
        private final JobOrder order;
        private final Consumer<News> onNews;
        private final Consumer<News> onEnd;
        private final Consumer<MailException> onMissingKey;

        /**
         * The news with a note that are not reported yet. An empty element marks the end of the
         * job.
         */
        private final BlockingQueue<Optional<News>> notes = new LinkedBlockingQueue<>();

        /** Bounds the notes. The queue itself has no bound, so that the end can always be added. */
        private final Semaphore roomForNotes = new Semaphore(WalkLimits.WAITING_NOTES);

        /** The latest news with counts. Each replaces the one before, so they need no queue. */
        private volatile News totals = News.NONE;

        private volatile Optional<RuntimeException> failure = Optional.empty();

        Visit(
                long number,
                JobOrder order,
                Consumer<News> onNews,
                Consumer<News> onEnd,
                Consumer<MailException> onMissingKey) {
            this.onMissingKey = onMissingKey;
            this.number = number;
            this.order = order;
            this.onNews = onNews;
            this.onEnd = onEnd;
        }

        @Override
        public void run() {
            try {
                requireWanted();
                jobs.run(job, order, this::receive);
            } catch (RuntimeException e) {
                fail(e);
            } catch (Error e) {
                fail(new IllegalStateException("a job failed", e));
            } finally {
                notes.add(Optional.empty());
            }
        }

        private void fail(RuntimeException cause) {
            failure = Optional.of(cause);
            if (!meansDeleted(order, cause) && !lacksKey(cause)) {
                lastWanted.accumulateAndGet(number, Math::min);
            }
        }

        private void requireWanted() {
            if (number > lastWanted.get()) {
                throw new CancellationException("the walk has ended");
            }
        }

        private void receive(News news) {
            requireWanted();
            if (!news.counts().isEmpty()) {
                totals = news;
            }
            if (news.note().isPresent()) {
                awaitRoomForNote();
                notes.add(Optional.of(news));
            }
        }

        private void awaitRoomForNote() {
            while (!Waits.withinOrFail(WalkLimits.WAIT, roomForNotes::tryAcquire)) {
                requireWanted();
            }
        }

        /** Passes the news to the listener until the job has ended. Throws the job's failure. */
        void report() {
            for (Optional<News> next = awaitNews(); next.isPresent(); next = awaitNews()) {
                News news = next.get();
                if (news.note().isPresent()) {
                    roomForNotes.release();
                }
                onNews.accept(news);
            }
            if (failure.isEmpty()) {
                onEnd.accept(totals);
            } else if (lacksKey(failure.orElseThrow())) {
                onMissingKey.accept((MailException) failure.orElseThrow());
            } else if (!meansDeleted(order, failure.orElseThrow())) {
                throw failure.orElseThrow();
            }
        }

        /**
         * The next note; absent at the end of the job. If none arrives in time, returns the totals,
         * so that the listener can show progress or end the walk.
         */
        private Optional<News> awaitNews() {
            long millis = WalkLimits.WAIT.toMillis();
            return Waits.take(
                    () ->
                            Objects.requireNonNullElse(
                                    notes.poll(millis, TimeUnit.MILLISECONDS), Optional.of(totals)),
                    MailException::interrupted);
        }
    }

    /** An account that was deleted after it was listed is skipped, and the walk continues. */
    private static boolean meansDeleted(JobOrder order, RuntimeException failure) {
        return order.login().isPresent()
                && failure instanceof MailException refusal
                && refusal.error() == MailError.NO_SUCH_ACCOUNT;
    }

    private static boolean lacksKey(RuntimeException failure) {
        return failure instanceof MailException refusal && refusal.has(Cause.MISSING_KEY);
    }
}
