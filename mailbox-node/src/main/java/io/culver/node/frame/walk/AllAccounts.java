package io.culver.node.frame.walk;

import io.culver.accounts.store.AccountDirectory;
import io.culver.model.MailException;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.runtime.schedule.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs a job for each account, on all nodes. Thread-safe. */
public record AllAccounts(AccountDirectory directory, NodeJobs jobs) {
    /**
     * Skips accounts that are deleted meanwhile. Any other failure of a job ends the walk, unless
     * the listener accepts a missing key.
     */
    public void walk(AccountJob job, String argument, WalkPosition from, WalkListener listener) {
        Step.pause(() -> { // the jobs need the slots
            try (var lanes = new Lanes(jobs, job)) {
                DirectoryOrder.forEach(
                        directory,
                        from,
                        WalkLimits.SORTED,
                        it -> add(lanes, it, argument, listener));
                lanes.finish();
            }
        });
    }

    /**
     * Runs a job for ranges of slices, on all nodes: for work that lists its accounts itself, so
     * that it can handle many in one call.
     *
     * @param argument makes the job's argument for a range
     * @param from the index of the first slice
     */
    public void walkSlices(
            AccountJob job,
            Function<SliceRange, String> argument,
            int from,
            SliceRange.Listener listener) {
        List<SliceRange> ranges =
                SliceRange.divide(from, WalkLimits.RANGES_PER_NODE * jobs.nodeCount());
        Step.pause(() -> {
            try (var lanes = new Lanes(jobs, job)) {
                for (SliceRange range : ranges) {
                    var order = new JobOrder(range.id(), Optional.empty(), argument.apply(range));
                    lanes.add(order, listener::news, _ -> listener.ended(range), AllAccounts::fail);
                }
                lanes.finish();
            }
        });
    }

    private static void add(
            Lanes lanes, DirectoryOrder.Listed account, String argument, WalkListener listener) {
        lanes.add(
                new JobOrder(account.account(), Optional.of(account.login()), argument),
                news -> listener.news(account.login(), news),
                totals -> listener.ended(account.login(), totals, account.position()),
                refusal -> listener.lacksKey(account.login(), refusal, account.position()));
    }

    private static void fail(MailException refusal) {
        throw refusal;
    }
}
