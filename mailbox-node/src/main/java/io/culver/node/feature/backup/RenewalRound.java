package io.culver.node.feature.backup;

import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.WalkPosition;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the accounts of a restored store that nobody uses. The node with the first slice leads
 * that.
 */
final class RenewalRound {
    private static final Logger log = LoggerFactory.getLogger(RenewalRound.class);

    /** Also before the first pass, when most users return. */
    private static final Duration PERIOD = Duration.ofMinutes(1);

    /** The first use renews an account whose key is back, so the next walk need not hurry. */
    private static final Duration WHILE_KEYS_LACK = Duration.ofDays(1);

    private final Renewals renewals;
    private final AllAccounts all;
    private final AccountJob job;
    private WalkPosition position = WalkPosition.START;

    /** Whether the present walk has met an account without its key. */
    private boolean waits;

    RenewalRound(Renewals renewals, AllAccounts all) {
        this.renewals = renewals;
        this.all = all;
        job =
                all.jobs()
                        .offer(
                                new AccountJob(
                                        "renew",
                                        AccountJob.Kind.STORE,
                                        LifeLimits.ACCOUNTS_AT_ONCE / 2,
                                        this::report));
    }

    /** Counts 1 for an account without its key. */
    private void report(JobOrder order, Consumer<News> out) {
        out.accept(News.counted(awaitsKey(order.account()) ? 1 : 0));
    }

    private boolean awaitsKey(AccountId account) {
        return renewals.renewUnlessUnreadable(account).awaitsKey();
    }

    Round round() {
        return Round.every(PERIOD, "renewals", this::pass).lengthy().firstAfter(PERIOD);
    }

    private void pass(Pass pass) {
        if (!renewals.checkOver() && pass.leads()) {
            all.directory()
                    .forEachDeletion(it -> {
                        pass.giveWay();
                        waits |= awaitsKey(it.entry().account());
                    });
            all.walk(
                    job,
                    "",
                    position,
                    (_, totals, reached) -> {
                        waits |= totals.count(0) > 0;
                        position = reached;
                        pass.giveWay();
                    });
            if (waits) {
                waits = false;
                position = WalkPosition.START;
                pass.nextAfter(WHILE_KEYS_LACK);
            } else {
                renewals.end();
                log.atInfo().log("All accounts of the restored store are renewed");
            }
        }
    }
}
