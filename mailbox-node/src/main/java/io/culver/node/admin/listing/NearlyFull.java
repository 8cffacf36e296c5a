package io.culver.node.admin.listing;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.Quota;
import io.culver.model.QuotaResource;
import io.culver.node.frame.walk.NodeJobs;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds out whether an account is nearly full. Its own node is asked, as any other one may have to
 * load it. Thread-safe.
 */
public final class NearlyFull {
    private static final double SHARE = 0.9;

    private final AccountOwners owners;
    private final NodeJobs jobs;
    private final AccountJob job;

    NearlyFull(AccountOwners owners, NodeJobs jobs) {
        this.owners = owners;
        this.jobs = jobs;
        job =
                jobs.offer(
                        new AccountJob(
                                "nearly-full",
                                AccountJob.Kind.STORE,
                                MailboxLimits.QUOTAS_AT_ONCE,
                                this::report));
    }

    boolean test(AccountId account) {
        List<Long> counts = new ArrayList<>();
        var order = new JobOrder(account, Optional.empty(), "");
        if (jobs.tryElsewhere(job, order, news -> counts.addAll(news.counts()))) {
            return counts.contains(1L);
        }
        return isReached(owners.currentQuota(account));
    }

    /** The result travels between nodes as a count: 1 if the account is nearly full. */
    private void report(JobOrder order, Consumer<News> out) {
        boolean isNearlyFull = isReached(owners.currentQuota(order.account()));
        out.accept(News.counted(isNearlyFull ? 1 : 0));
    }

    private static boolean isReached(Quota quota) {
        return Stream.of(QuotaResource.STORAGE, QuotaResource.MESSAGE)
                .anyMatch(resource ->
                        quota.limits()
                                .of(resource)
                                .filter(limit ->
                                        quota.usage().getOrDefault(resource, 0L) >= SHARE * limit)
                                .isPresent());
    }
}
