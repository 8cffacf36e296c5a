package io.culver.mailbox.owner;

import io.culver.mailbox.codec.RetainedPast.SweepPosition;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one account's checkpoints, one at a time and concurrently with its commits. A checkpoint
 * that fails loses nothing, as the log has all entries; it is retried later. Damaged accounts get
 * no checkpoints, which could trim entries that the repair needs.
 */
final class Checkpointer {
    private static final Logger log = LoggerFactory.getLogger(Checkpointer.class);

    private final AccountId account;
    private final OwnerEnvironment environment;
    private final Timeline timeline;
    private final DamagedAccounts damaged;
    private final CheckpointSchedule schedule;
    private final CheckpointInstaller installer;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicBoolean isRequested = new AtomicBoolean();
    private volatile boolean isClosing;

    Checkpointer(
            AccountId account,
            OwnerEnvironment environment,
            Timeline timeline,
            DamagedAccounts damaged,
            Runnable afterInstall) {
        this.account = account;
        this.environment = environment;
        this.timeline = timeline;
        this.damaged = damaged;
        schedule = new CheckpointSchedule(environment.bounds());
        installer = new CheckpointInstaller(account, environment, timeline, schedule, afterInstall);
    }

    /** The account was loaded from this checkpoint. */
    void loadedFrom(InstalledCheckpoint checkpoint) {
        installer.loadedFrom(checkpoint);
    }

    InstalledCheckpoint installedAt(Head head) {
        return installer.installedAt(head);
    }

    boolean isHistoryFull() {
        return installer.isHistoryFull();
    }

    boolean isDue(LoadedAccount now) {
        return schedule.isDue(now);
    }

    /** Starts a checkpoint in the background if the account is loaded and one is due. */
    void afterCommit() {
        if (timeline.known().filter(schedule::isDue).isPresent()
                && isRequested.compareAndSet(false, true)) {
            try {
                Parallel.detach(
                        "saves what is committed",
                        environment.executor(),
                        this::checkpointAsRequested);
            } catch (RejectedExecutionException _) {
                isRequested.set(false); // the node is stopping, and writes a checkpoint then
            }
        }
    }

    private void checkpointAsRequested() {
        try {
            checkpoint(1);
        } finally {
            isRequested.set(false);
        }
        if (!damaged.contains(account)) {
            afterCommit(); // another checkpoint may have become due meanwhile
        }
    }

    /** Writes a checkpoint if there are at least {@code tailEntries} after the last one. */
    void checkpoint(long tailEntries) {
        lock.lock();
        try {
            Optional<LoadedAccount> now = timeline.known();
            boolean isDue = now.isPresent() && now.get().tailEntries() >= tailEntries;
            if (isDue && !damaged.contains(account)) {
                install(now.get());
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Writes checkpoints while there are contents to sweep, even if nothing was committed since the
     * last one.
     *
     * @return whether there may have been contents to sweep
     */
    boolean sweep() {
        boolean wasDue = false;
        SweepPosition before;
        do {
            damaged.watch(account, timeline::loaded);
            before = installer.sweepPosition();
            if (!sweepOnce()) {
                break;
            }
            wasDue = true;
            Step.requeue(); // commands that wait go first
        } while (!isClosing && !installer.sweepPosition().equals(before));
        return wasDue;
    }

    /** Leaves the rest of a long sweep to the next round, and writes the last checkpoint. */
    void close() {
        isClosing = true;
        checkpoint(1);
    }

    private boolean sweepOnce() {
        lock.lock();
        try {
            LoadedAccount now = damaged.watch(account, () -> timeline.catchUp(timeline.head()));
            if (damaged.contains(account) || !isSweepDue(now.head())) {
                return false;
            }
            install(now);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Deletes all expunged contents, and writes a checkpoint that keeps no past. */
    void dropPast() {
        lock.lock();
        try {
            LoadedAccount now = damaged.watch(account, () -> timeline.catchUp(timeline.head()));
            if (damaged.contains(account)) {
                throw new MailException(MailError.CORRUPTION, "The account is damaged");
            }
            if (!installer.installWithoutPast(now)) {
                throw new MailException(
                        MailError.UNAVAILABLE, "The account is being changed or moved: try again");
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isSweepDue(Head head) {
        return damaged.watch(
                account,
                head,
                () ->
                        new Sweeper(account, environment, environment.retention(account))
                                .isDue(head, installer.installedAt(head)));
    }

    /**
     * Watches for damage: a checkpoint reads parts of the past that may not have been read for a
     * long time.
     */
    private void install(LoadedAccount now) {
        try {
            damaged.watch(
                    account,
                    now.head(),
                    () -> {
                        installer.install(now);
                        return now;
                    });
        } catch (RuntimeException failure) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log("Checkpoint failed; it is retried after more commits");
            schedule.postpone(timeline.loaded().seq());
        }
    }
}
