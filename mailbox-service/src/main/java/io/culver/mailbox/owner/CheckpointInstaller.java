package io.culver.mailbox.owner;

import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import java.time.Duration;
import java.util.List;

/**
 * Writes checkpoints of one account and installs them at the head of its log. Called by one thread
 * at a time.
 *
 * <p>The order of steps makes a crash harmless: contents are swept before the checkpoint forgets
 * them, entries are archived before they are trimmed, and objects are deleted only once a
 * checkpoint that does not need them is installed.
 */
final class CheckpointInstaller {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final Timeline timeline;
    private final CheckpointSchedule schedule;
    private final Runnable afterInstall;
    private final ObjectDeleter deleter;

    /**
     * The last checkpoint that this node installed or loaded; another node may have replaced it.
     */
    private volatile InstalledCheckpoint lastKnown = InstalledCheckpoint.NOTHING;

    CheckpointInstaller(
            AccountId account,
            OwnerEnvironment environment,
            Timeline timeline,
            CheckpointSchedule schedule,
            Runnable afterInstall) {
        this.account = account;
        this.environment = environment;
        this.timeline = timeline;
        this.schedule = schedule;
        this.afterInstall = afterInstall;
        this.deleter = new ObjectDeleter(account, environment);
    }

    /** The account was loaded from this checkpoint. May be called by any thread. */
    void loadedFrom(InstalledCheckpoint checkpoint) {
        lastKnown = checkpoint;
    }

    RetainedPast.SweepPosition sweepPosition() {
        return lastKnown.retained().position();
    }

    /**
     * Whether the retention has as many archives as it may. Reads the store only if it seems so, as
     * another node may have swept.
     */
    boolean isHistoryFull() {
        int archives = environment.bounds().archives();
        return lastKnown.retained().shows(archives)
                && installedAt(timeline.head()).retained().shows(archives);
    }

    /** The checkpoint that this head names. */
    InstalledCheckpoint installedAt(Head head) {
        if (lastKnown.checkpoint().equals(head.checkpoint())) {
            return lastKnown;
        }
        return head.checkpoint()
                .map(new CheckpointReader(account, environment)::readInstalled)
                .orElse(InstalledCheckpoint.NOTHING);
    }

    /**
     * Writes and installs a checkpoint, unless another node has installed one meanwhile or the log
     * is not open.
     */
    void install(LoadedAccount now) {
        Head head = timeline.head();
        if (!head.checkpoint().equals(now.head().checkpoint())) {
            // The other node may have trimmed the entries that were to be archived here.
            timeline.update(it -> it.checkpointed(head.checkpoint(), head.floor()));
        } else if (head.isOpen() && !now.seq().isAfter(head.seq())) { // or the store went back
            InstalledCheckpoint before = installedAt(now.head());
            install(now, before, retention(head, now.seq(), before));
        }
    }

    /**
     * The same, but sweeps up to the present, whatever the retention. Returns false if it must be
     * repeated. Under legal hold, it only hides the past.
     */
    boolean installWithoutPast(LoadedAccount now) {
        Head head = timeline.head();
        if (!head.checkpoint().equals(now.head().checkpoint()) || !head.isOpen()) {
            return false;
        }
        InstalledCheckpoint before = installedAt(now.head());
        var sweeper = new Sweeper(account, environment, environment.retention(account));
        ModSeq swept = now.seq();
        if (environment.guard().keeps(account)) {
            swept = sweeper.hide(head, before.retained(), now.seq()).upTo();
        } else {
            sweeper.sweepExpunged(head, before.retained().swept(), now.seq());
        }
        // The new checkpoint will be a base, so the one before need not.
        RetentionPlan plan = RetentionPlan.of(before, now.seq(), swept, RetentionLimits.LEAST_AGE);
        install(now, before, plan.hiding(now.seq()));
        return !now.seq().isAfter(lastKnown.retained().hidden());
    }

    private void install(LoadedAccount now, InstalledCheckpoint before, RetentionPlan planned) {
        LogTrim trim = LogTrim.of(now, before, environment.bounds());
        ObjectWriter objects = new ObjectWriter(account, environment);
        List<ObjectId> old = planned.sweepsBeyond(before) ? deleter.list() : List.of();
        boolean hasPast = now.seq().isAfter(planned.swept());
        RetentionPlan retention =
                hasPast
                        ? new ArchiveWriter(account, environment, objects)
                                .archive(planned, now.head(), trim.floor())
                        : planned;
        CheckpointWriter writer = new CheckpointWriter(objects, before);
        var deletions = new ObjectDeletions(environment, before, hasPast, retention.freed());
        InstalledCheckpoint next =
                writer.write(
                        now.state(),
                        now.head().hash(),
                        trim.keptOctets(),
                        retention,
                        deletions::superseded);
        Checkpoint checkpoint = next.checkpoint().orElseThrow();
        if (!environment.log().install(account, before.checkpoint(), checkpoint, trim.floor())) {
            notInstalled(before, next, objects.written());
            return;
        }
        installed(next, trim.floor());
        schedule.installed(writer.constantOctets());
        environment.metrics().checkpointed(objects.octets());
        deleter.delete(deletions.afterInstall());
        deleter.deleteOrphans(old, next);
    }

    /**
     * Sweeps first, as the contents to delete are found in the past that the checkpoint may drop.
     */
    private RetentionPlan retention(Head head, ModSeq next, InstalledCheckpoint before) {
        Retention kept = environment.retention(account);
        Sweeper.Swept swept = new Sweeper(account, environment, kept).sweep(head, before);
        Duration interval = kept.period().dividedBy(RetentionLimits.BASES);
        RetentionPlan plan =
                RetentionPlan.of(before, next, swept.upTo(), interval)
                        .hiding(swept.hidden())
                        .resumingAt(swept.position());
        return swept.hasLostMail() ? plan : plan.withoutLossSince(before);
    }

    private void installed(InstalledCheckpoint next, ModSeq floor) {
        lastKnown = next;
        timeline.update(it -> it.checkpointed(next.checkpoint(), floor));
        afterInstall.run();
    }

    private void notInstalled(
            InstalledCheckpoint before, InstalledCheckpoint next, List<ObjectId> written) {
        Head head = timeline.head();
        if (head.checkpoint().equals(next.checkpoint())) {
            installed(next, head.floor());
        } else if (head.checkpoint().equals(before.checkpoint())) {
            // The store may still install the new checkpoint, so its objects must stay.
            schedule.postpone(timeline.loaded().seq());
        } else {
            timeline.update(it -> it.checkpointed(head.checkpoint(), head.floor()));
            // If the new checkpoint was installed and then replaced, the present one names the
            // objects that are still needed.
            deleter.deleteOrphans(written, installedAt(head));
        }
    }
}
