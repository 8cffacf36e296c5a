package io.culver.mailbox.owner;

import io.culver.mailbox.codec.CheckpointRoot;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.time.SteadyClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads and sets how long the past of an account is kept, and deletes the data that need not be
 * kept any longer. Thread-safe.
 */
public final class AccountRetention {
    private final OwnerEnvironment environment;
    private final DamagedAccounts damaged;
    private final Function<AccountId, AccountOwner> owner;

    AccountRetention(
            OwnerEnvironment environment,
            DamagedAccounts damaged,
            Function<AccountId, AccountOwner> owner) {
        this.environment = environment;
        this.damaged = damaged;
        this.owner = owner;
    }

    /** How far back the past of an account is kept at least. A standby keeps more. */
    public Duration period(AccountId account) {
        return Retention.of(
                        environment.retentions().find(account),
                        environment.standardRetention(),
                        environment.steady())
                .period();
    }

    /**
     * Sets how far back the past of an account is kept. A longer period applies from now on; after
     * a shorter one, data are deleted an hour later at the earliest.
     *
     * @param period absent: as far as that of accounts without a setting of their own
     */
    public void setPeriod(AccountId account, Optional<Duration> period) {
        Instant now = environment.clock().instant();
        Instant from = environment.retention(account).deletedBefore();
        environment.retentions().put(account, new RetentionSetting(period, now, from));
    }

    /**
     * Sets the period to zero, and deletes the past and all expunged contents at once. Can be
     * repeated after a failure. Only for a store with a single node.
     */
    public void dropPast(AccountId account) {
        Instant now = environment.clock().instant();
        // So late that a restore that is under way fails at KeptPast.requireContents.
        Instant from = now.plus(RetentionLimits.RESTORE_TIME);
        Optional<Duration> none = Optional.of(Duration.ZERO);
        environment.retentions().put(account, new RetentionSetting(none, now, from));
        owner.apply(account).dropPast();
        Instant end = environment.clock().instant();
        environment.retentions().put(account, new RetentionSetting(none, end, end));
    }

    /**
     * The earliest time that could be restored at this time, with the account's present setting.
     */
    public Instant begin(AccountId account, Instant time) {
        Retention retention = environment.retention(account);
        return Collections.min(List.of(retention.beginAt(time), retention.begin()));
    }

    /** Whether an account can be restored that was deleted at this time. */
    public boolean isWithin(AccountId account, Instant time) {
        return environment.retention(account).isWithin(time);
    }

    /** Whether the data of an account that was deleted at this time may be removed. */
    public boolean isBeyond(AccountId account, Instant time) {
        return environment.retention(account).isBeyond(time);
    }

    /**
     * A time of deletion that is too long ago to restore the account, and with which it is removed
     * half an hour from now, when uploads that are under way have noticed the deletion.
     */
    public Instant removedSoon(AccountId account) {
        Duration kept = environment.retention(account).keptPeriod();
        SteadyClock steady = environment.steady();
        // After a clock was set back, both times are the same.
        return Collections.min(
                List.of(
                        steady.ago(kept.plus(RetentionLimits.SWEEP_DELAY.dividedBy(2))),
                        steady.ago(kept).minusMillis(1)));
    }

    /**
     * Deletes contents that are past their retention. Checkpoints do that too, but an account that
     * does not change gets no new ones. If there is nothing to delete, this costs a few small reads
     * and does not load the account.
     *
     * @return whether there may have been something to delete
     */
    public boolean sweep(AccountId account) {
        return sweep(account, (_, _) -> {});
    }

    /** The same, and then reports the account's last loss, unless it has never had one. */
    public boolean sweep(AccountId account, LossListener listener) {
        Optional<Head> head = damaged.head(account).filter(it -> !it.isFollowing());
        if (head.isEmpty() || !damaged.isSound(account)) {
            return false;
        }
        Examined before = examineUnlessReplaced(account, head.get());
        boolean isSwept = before.isDue && owner.apply(account).sweep();
        ModSeq lost = isSwept ? new AccountLosses(environment, damaged).last(account) : before.lost;
        if (lost.isAfter(ModSeq.ZERO)) {
            listener.accept(lost, lost.isAfter(before.lost));
        }
        return isSwept;
    }

    /**
     * Receives an account's {@linkplain AccountLosses last loss}, and whether this sweep caused it.
     */
    public interface LossListener {
        void accept(ModSeq lost, boolean isNew);
    }

    private record Examined(boolean isDue, ModSeq lost) {}

    private Examined examineUnlessReplaced(AccountId account, Head head) {
        try {
            return damaged.watch(account, head, () -> examine(account, head));
        } catch (MailException failure) {
            if (damaged.isCurrent(account, head)) {
                throw failure;
            }
            return new Examined(false, ModSeq.ZERO); // the new checkpoint has swept
        }
    }

    private Examined examine(AccountId account, Head head) {
        Optional<CheckpointRoot> root =
                head.checkpoint().map(new CheckpointReader(account, environment)::root);
        InstalledCheckpoint stored =
                root.map(it ->
                                InstalledCheckpoint.of(
                                        head.checkpoint().orElseThrow(), it, Map.of()))
                        .orElse(InstalledCheckpoint.NOTHING);
        var sweeper = new Sweeper(account, environment, environment.retention(account));
        return new Examined(
                sweeper.isDue(head, stored), root.map(AccountLosses::last).orElse(ModSeq.ZERO));
    }

    /** Deletes all data of a closed account. Can be repeated after a failure. */
    public void remove(AccountId account, RemovalProgress progress) {
        new AccountRemover(account, environment, progress).remove();
    }

    /** Deletes all contents of a closed account at once, and keeps the rest until it is removed. */
    public void removeContents(AccountId account) {
        new AccountRemover(account, environment, () -> {}).removeContents();
    }
}
