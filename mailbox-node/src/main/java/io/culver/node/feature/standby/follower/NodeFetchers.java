package io.culver.node.feature.standby.follower;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.walk.NodeJobs;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import io.culver.runtime.Parallel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Sends each batch to its node as a job. If that node fails, this one fetches. */
public final class NodeFetchers implements Fetchers {
    private final StandbyNode node;
    private final NodeJobs jobs;
    private final AccountJob job;

    /** Offers the job to the other nodes. */
    public NodeFetchers(StandbyNode node, NodeJobs jobs) {
        this.node = node;
        this.jobs = jobs;
        job = jobs.offer(new AccountJob("site-batch", AccountJob.Kind.WAITING, 1, this::serve));
    }

    @Override
    public Optional<String> nodeOf(RecordKey key) {
        return jobs.otherNode(job, key.id());
    }

    @Override
    public Assignment.Result take(Assignment batch) {
        return nodeOf(batch.items().getFirst().key())
                .flatMap(other -> takeAt(other, batch))
                .orElseGet(() -> new BatchTurns(node, batch).take());
    }

    private Optional<Assignment.Result> takeAt(String other, Assignment batch) {
        RecordKey first = batch.items().getFirst().key();
        List<String> notes = new ArrayList<>();
        Consumer<News> listener =
                news -> {
                    news.note().ifPresent(notes::add);
                    if (!nodeOf(first).equals(Optional.of(other))) { // it may hang
                        throw new MailException(MailError.UNAVAILABLE, "The node has left");
                    }
                };
        var order = new JobOrder(first.id(), Optional.empty(), RecordJson.write(batch));
        var _ = jobs.tryElsewhere(job, order, listener);
        return notes.stream()
                .findFirst()
                .map(it -> RecordJson.readResult(Assignment.Result.class, it));
    }

    /**
     * The job's thread is interrupted when the caller is gone, and so must not write to the store.
     */
    private void serve(JobOrder order, Consumer<News> out) {
        Assignment batch = RecordJson.readResult(Assignment.class, order.argument());
        try {
            Future<Assignment.Result> result =
                    Parallel.begin(Parallel.NEW_THREADS, new BatchTurns(node, batch)::take);
            out.accept(News.noted(RecordJson.write(Parallel.await(result))));
        } catch (LinkFailure | CancellationException failure) {
            throw new MailException(MailError.UNAVAILABLE, String.valueOf(failure.getMessage()));
        }
    }
}
