package io.culver.node.feature.standby;

import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.directory.AccountDeletion;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.node.feature.past.PastTopic;
import io.culver.node.feature.past.history.NewReaders;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * What {@code site restore} does at each account's node. The argument of all jobs is the time and
 * the caller's name, and a note is the reason of a failure.
 *
 * @param restore counts the messages, and whether the user acts for others
 * @param restoreToAll the same, also if the mail gets new readers
 */
record RestoreJobs(
        AllAccounts all, AccountJob undelete, AccountJob restore, AccountJob restoreToAll) {
    static RestoreJobs offer(
            AllAccounts all, AccountDeletion deletion, ActingUsers acting, PastTopic past) {
        AccountJob undelete =
                job(
                        "site-undelete",
                        (order, _) ->
                                all.directory()
                                        .findDeletion(order.account())
                                        .ifPresent(deletion::undelete));
        return new RestoreJobs(
                all,
                all.jobs().offer(undelete),
                all.jobs().offer(restoring("site-restore", acting, past, false)),
                all.jobs().offer(restoring("site-restore-to-all", acting, past, true)));
    }

    private static AccountJob restoring(
            String name, ActingUsers acting, PastTopic past, boolean allowsNewReaders) {
        NewReaders readers = past.newReaders(allowsNewReaders);
        return job(name, (order, out) -> restore(acting, past, readers, order, out));
    }

    static String argument(Instant at, Caller caller) {
        return at + " " + caller.name().map(LoginName::value).orElse("");
    }

    private static AccountJob job(String name, BiConsumer<JobOrder, Consumer<News>> work) {
        return new AccountJob(
                name,
                AccountJob.Kind.STORE,
                LifeLimits.ACCOUNTS_AT_ONCE,
                (order, out) -> attempt(work, order, out));
    }

    private static void attempt(
            BiConsumer<JobOrder, Consumer<News>> work, JobOrder order, Consumer<News> out) {
        Optional<LoginName> caller =
                Optional.of(order.argument().split(" ", 2)[1])
                        .filter(it -> !it.isEmpty())
                        .map(LoginName::new);
        try {
            CallOrigin.of(new Origin.Operator(caller, false)).run(() -> work.accept(order, out));
        } catch (MailException failure) {
            out.accept(News.noted(String.valueOf(failure.getMessage())));
        }
    }

    private static void restore(
            ActingUsers acting,
            PastTopic past,
            NewReaders readers,
            JobOrder order,
            Consumer<News> out) {
        AccountId account = order.account();
        Instant at = Instant.parse(order.argument().split(" ", 2)[0]);
        long acts = acting.contains(account) ? 1 : 0;
        out.accept(News.counted(0, acts));
        past.owners().statuses().requireOpen(account);
        var run =
                new RecoveryRun(false, readers, (done, _) -> out.accept(News.counted(done, acts)));
        try {
            out.accept(
                    News.counted(
                            past.restore()
                                    .restoreInPlace(account, at, Optional.empty(), run)
                                    .messages(),
                            acts));
        } catch (MailException failure) {
            if (!wasAddedAfter(at, past.owners(), account)) {
                throw failure;
            }
        }
    }

    private static boolean wasAddedAfter(Instant at, AccountOwners owners, AccountId account) {
        owners.owner(account).kept().require(at);
        try {
            return owners.owner(account).at(at).mailboxes().isEmpty();
        } catch (MailException failure) {
            // A standby's copy of a new account begins after its first entry.
            return failure.error() == MailError.CANNOT
                    && owners.shipped(account)
                            .oldest()
                            .nextEmail()
                            .equals(AccountState.EMPTY.nextEmail());
        }
    }
}
