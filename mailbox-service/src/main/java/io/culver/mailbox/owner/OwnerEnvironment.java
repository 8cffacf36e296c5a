package io.culver.mailbox.owner;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.RetentionSettings;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.Doubling;
import io.culver.model.QuotaLimits;
import io.culver.model.time.Clocks;
import io.culver.model.time.SteadyClock;
import io.culver.runtime.memory.Heap;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * What all owners share: ports, clock, random numbers, threads and settings.
 *
 * @param contents deletes contents that are no longer needed, if the guard allows it
 * @param random for ids and pauses; must be thread-safe
 * @param executor runs each task on a thread of its own, preferably a virtual one
 * @param standardRetention how long the past of accounts without a setting of their own is kept
 * @param standardQuotas the limits of each account without its own settings; may read the store
 */
public record OwnerEnvironment(
        AccountLog log,
        SnapshotStore snapshots,
        RetentionSettings retentions,
        DeletionGuard guard,
        ContentDeleter contents,
        Clock clock,
        RandomGenerator random,
        Pause pause,
        Executor executor,
        OwnerMetrics metrics,
        Duration standardRetention,
        LogBounds bounds,
        Function<AccountId, QuotaLimits> standardQuotas,
        LargestAccount largest,
        LogReceiver receiver,
        Gaps gaps) {
    public OwnerEnvironment {
        contents = guard.deleter(contents);
    }

    /** With accounts as large as the heap of this process allows. */
    public OwnerEnvironment(
            AccountLog log,
            SnapshotStore snapshots,
            RetentionSettings retentions,
            DeletionGuard guard,
            ContentDeleter contents,
            Clock clock,
            RandomGenerator random,
            Pause pause,
            Executor executor,
            OwnerMetrics metrics,
            Duration standardRetention,
            LogBounds bounds,
            QuotaLimits standardQuota) {
        this(
                log,
                snapshots,
                retentions,
                guard,
                contents,
                clock,
                random,
                pause,
                executor,
                metrics,
                standardRetention,
                bounds,
                _ -> standardQuota,
                new LargestAccount(Heap.ofThisProcess().size(), metrics),
                LogReceiver.NONE,
                Gaps.NONE);
    }

    /**
     * The same for a node that serves accounts.
     *
     * @param ofStore the gaps in the store's heartbeat, after which accounts skip their numbers
     */
    public OwnerEnvironment serving(
            Function<AccountId, QuotaLimits> quotas, LogReceiver other, Gaps ofStore) {

        return copy(log, snapshots, quotas, other, ofStore);
    }

    OwnerEnvironment with(AccountLog other) {
        return copy(other, snapshots, standardQuotas, receiver, gaps);
    }

    OwnerEnvironment with(SnapshotStore other) {
        return copy(log, other, standardQuotas, receiver, gaps);
    }

    /** A copy with these values; the others stay. */
    private OwnerEnvironment copy(
            AccountLog log,
            SnapshotStore snapshots,
            Function<AccountId, QuotaLimits> standardQuotas,
            LogReceiver receiver,
            Gaps gaps) {
        return new OwnerEnvironment(
                log,
                snapshots,
                retentions,
                guard,
                contents,
                clock,
                random,
                pause,
                executor,
                metrics,
                standardRetention,
                bounds,
                standardQuotas,
                largest,
                receiver,
                gaps);
    }

    QuotaLimits standardQuota(AccountId account) {
        return standardQuotas.apply(account);
    }

    UUID newId() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    /** How long the past of an account is kept. One read of the store. */
    Retention retention(AccountId account) {
        return Retention.of(retentions.inForce(account), standardRetention, steady());
    }

    SteadyClock steady() {
        return Clocks.steady(clock);
    }

    /**
     * Pauses for a random time before a retry; its upper bound doubles with each attempt, up to
     * {@link MailboxLimits#LONGEST_PAUSE}.
     */
    void pauseBefore(int attempt) {
        var bounds = new Doubling(MailboxLimits.FIRST_PAUSE, MailboxLimits.LONGEST_PAUSE);
        pause.forAbout(Duration.ofNanos(1 + random.nextLong(bounds.after(attempt + 1).toNanos())));
    }
}
