package io.culver.node.frame.walk;

import io.culver.mailbox.NodeEnvironment;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.walk.grpc.RemoteJobs;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import io.culver.proto.routing.Nodes;
import io.culver.runtime.schedule.Step;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a job at its account's node, which may have the account in memory. Thread-safe. */
public final class NodeJobs {
    private static final Logger log = LoggerFactory.getLogger(NodeJobs.class);

    private final NodeEnvironment node;
    private final Optional<Nodes> nodes;
    private final Map<String, AccountJob> offered = new ConcurrentHashMap<>();

    /**
     * @param nodes the mailbox nodes; absent if this is the only one
     */
    NodeJobs(NodeEnvironment node, Optional<Nodes> nodes) {
        this.node = node;
        this.nodes = nodes;
    }

    /**
     * Lets the nodes run this job for each other, and returns it. Other jobs run where their
     * command does.
     */
    public AccountJob offer(AccountJob job) {
        offered.put(job.name(), job);
        return job;
    }

    /** The number of mailbox nodes that are ready; at least one. */
    public int nodeCount() {
        return Math.max(1, nodes.map(it -> it.ring().ready().size()).orElse(1));
    }

    /** The other node that runs a job for an account; absent if this node does. */
    public Optional<String> otherNode(AccountJob job, AccountId account) {
        return nodes.filter(_ ->
                        offered.containsKey(job.name()) && node.peers().belongsElsewhere(account))
                .flatMap(it -> it.ring().nodeOf(account));
    }

    /**
     * If the account's node fails or lacks the job, this node repeats it. Passes each note on once.
     */
    public void run(AccountJob job, JobOrder order, Consumer<News> out) {
        var notes = new AtomicLong();
        Consumer<News> counting =
                it -> {
                    notes.addAndGet(it.note().isPresent() ? 1 : 0);
                    out.accept(it);
                };
        if (!tryElsewhere(job, order, counting)) {
            runHere(
                    job,
                    order,
                    it ->
                            out.accept(
                                    it.note().isPresent() && notes.getAndDecrement() > 0
                                            ? News.NONE
                                            : it));
        }
    }

    /** Returns false unless another node has completed the job. */
    public boolean tryElsewhere(AccountJob job, JobOrder order, Consumer<News> out) {
        if (otherNode(job, order.account()).isEmpty()) {
            return false;
        }
        var remote = new RemoteJobs(nodes.orElseThrow());
        try {
            new AccountJob(
                            job.name(),
                            AccountJob.Kind.WAITING,
                            1,
                            (_, news) -> remote.run(job.name(), order, news))
                    .run(order, out);
            return true;
        } catch (CancellationException end) {
            throw end;
        } catch (RuntimeException failure) {
            log.atDebug()
                    .addKeyValue("account", order.account())
                    .setCause(failure)
                    .log("Job failed at the account's node; this node repeats it");
            return false;
        }
    }

    /** Runs a job for another node. */
    void serve(String name, JobOrder order, Consumer<News> out) {
        AccountJob job = offered.get(name);
        if (job == null) {
            throw new MailException(MailError.INVALID, "This node has no such job");
        }
        runHere(job, order, out);
    }

    private void runHere(AccountJob job, JobOrder order, Consumer<News> out) {
        Executor turn =
                job.kind() == AccountJob.Kind.STORE ? node.background() : work -> Step.pause(work);
        turn.execute(() -> job.run(order, it -> Step.pause(() -> out.accept(it))));
        node.meters().counter("culver_account_jobs_total", "kind", job.name()).increment();
    }
}
