package io.culver.node.feature.webhook;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.hosting.DomainIndex;
import io.culver.accounts.store.AccountDirectory;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.WalkPosition;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.runtime.Parallel;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records the names of the accounts whose events a new receiver gets. A task resumes near the
 * account that it had reached.
 */
public final class NameRecording {
    private static final int AT_ONCE = 16;
    private static final int BETWEEN_POINTS = 1_000;

    private final LoginsByAccountId names;
    private final DomainIndex index;
    private final AllAccounts all;
    private final AccountJob job;

    NameRecording(LoginsByAccountId names, DomainIndex index, AllAccounts all) {
        this.names = names;
        this.index = index;
        this.all = all;
        job =
                all.jobs()
                        .offer(
                                new AccountJob(
                                        "record-name",
                                        AccountJob.Kind.STORE,
                                        AT_ONCE,
                                        (order, _) ->
                                                names.record(
                                                        order.account(),
                                                        order.login().orElseThrow())));
    }

    void run(Optional<DomainName> domain, Continuation task) {
        names.beginRecording();
        WalkPosition from = task.kept(WalkPosition.class).orElse(WalkPosition.START);
        task.keep(from);
        if (domain.isEmpty()) {
            var count = new AtomicLong();
            all.walk(
                    job,
                    "",
                    from,
                    (_, _, position) -> {
                        if (count.incrementAndGet() % BETWEEN_POINTS == 0) {
                            task.keep(position);
                        }
                    });
        } else if (index.isComplete()) {
            recordIndexed(domain.get(), from.finished(), task);
        } else {
            names.recordAll(it -> names.domainOf(it.login()).equals(domain));
        }
    }

    private void recordIndexed(DomainName domain, Optional<LoginName> from, Continuation task) {
        Optional<LoginName> after = from;
        do {
            AccountDirectory.Page page = index.page(domain, after, BETWEEN_POINTS);
            Parallel.forEach(
                    AT_ONCE,
                    page.entries(),
                    it -> names.record(it.entry().account(), it.entry().login()));
            after = page.next();
            after.map(WalkPosition::after).ifPresent(task::keep);
        } while (after.isPresent());
    }
}
