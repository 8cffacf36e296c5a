package io.culver.mailbox.owner;

import io.culver.mailbox.codec.CheckpointRoot;
import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.codec.RetainedPast.Archive;
import io.culver.mailbox.codec.RetainedPast.BaseCheckpoint;
import io.culver.mailbox.codec.RetainedPast.SweepPosition;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.model.ModSeq;
import io.culver.model.time.Clocks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what a checkpoint keeps of the past: older checkpoints ("bases"), and archives of the log
 * entries after them. An earlier state is restored from the newest base before it and the entries
 * that follow.
 *
 * @param swept contents that were expunged up to this change have been deleted
 * @param hidden as in {@link RetainedPast}
 * @param lost as in {@link RetainedPast}
 * @param freed objects that are not needed once the checkpoint is installed
 */
record RetentionPlan(
        List<BaseCheckpoint> bases,
        List<Archive> archives,
        ModSeq swept,
        ModSeq hidden,
        ModSeq lost,
        SweepPosition position,
        List<ObjectId> freed) {
    /** A plan without an unfinished sweep. */
    RetentionPlan(
            List<BaseCheckpoint> bases,
            List<Archive> archives,
            ModSeq swept,
            ModSeq hidden,
            ModSeq lost,
            List<ObjectId> freed) {
        this(bases, archives, swept, hidden, lost, SweepPosition.NONE, freed);
    }

    /** A plan whose sweep may have deleted mail. */
    RetentionPlan(
            List<BaseCheckpoint> bases,
            List<Archive> archives,
            ModSeq swept,
            List<ObjectId> freed) {
        this(bases, archives, swept, swept, swept, freed);
    }

    /**
     * Plans the retention. The checkpoint that is about to be replaced becomes another base if
     * there is none yet or the last one is old enough.
     *
     * @param next sequence number of the new checkpoint
     * @param swept the past up to this change need not be kept
     * @param interval the shortest time between two bases
     */
    static RetentionPlan of(
            InstalledCheckpoint before, ModSeq next, ModSeq swept, Duration interval) {
        if (!next.isAfter(swept)) {
            return nothing(before, swept);
        }
        List<BaseCheckpoint> bases = new ArrayList<>(before.retained().bases());
        ModSeq hidden = before.retained().hidden();
        asPast(before)
                .filter(it -> isDue(it, bases, interval) || isFirstShown(it, bases, hidden))
                .ifPresent(bases::add);
        List<Archive> archives = before.retained().archives();
        int first = firstKept(bases, swept);
        if (first < 0) {
            return new RetentionPlan(bases, archives, swept, List.of()).hiding(hidden);
        }
        List<ObjectId> freed = new ArrayList<>();
        bases.subList(0, first).forEach(it -> freed.addAll(it.objects()));
        List<Archive> kept = new ArrayList<>();
        for (Archive it : archives) {
            if (it.last().isAfter(bases.get(first).seq())) {
                kept.add(it);
            } else {
                freed.add(it.id());
            }
        }
        return new RetentionPlan(
                        List.copyOf(bases.subList(first, bases.size())), kept, swept, freed)
                .hiding(hidden);
    }

    /** Everything is past its retention: only the new checkpoint is kept. */
    private static RetentionPlan nothing(InstalledCheckpoint before, ModSeq swept) {
        List<ObjectId> freed = new ArrayList<>();
        before.retained().bases().forEach(it -> freed.addAll(it.objects()));
        before.retained().archives().forEach(it -> freed.add(it.id()));
        return new RetentionPlan(List.of(), List.of(), swept, freed);
    }

    private static Optional<BaseCheckpoint> asPast(InstalledCheckpoint stored) {
        return stored.checkpoint()
                .flatMap(it ->
                        stored.time()
                                .map(time ->
                                        new BaseCheckpoint(it.seq(), time, it.root(), List.of())));
    }

    /** Whether no base would be left without a legal hold. */
    private static boolean isFirstShown(
            BaseCheckpoint next, List<BaseCheckpoint> bases, ModSeq hidden) {
        return next.seq().equals(hidden) && hidden.isAfter(bases.getLast().seq());
    }

    private static boolean isDue(
            BaseCheckpoint next, List<BaseCheckpoint> bases, Duration interval) {
        return bases.isEmpty() || !Clocks.isRecent(bases.getLast().time(), interval, next.time());
    }

    /**
     * Index of the first base to keep: the newest one that is not after {@code swept}. Negative if
     * nothing can be dropped.
     */
    private static int firstKept(List<BaseCheckpoint> bases, ModSeq swept) {
        int first = bases.size() - 1;
        while (first >= 0 && bases.get(first).seq().isAfter(swept)) {
            first--;
        }
        return first;
    }

    /** This plan, if the past up to this change is hidden, maybe with mail. */
    RetentionPlan hiding(ModSeq upTo) {
        return upTo.isAfter(hidden)
                ? new RetentionPlan(bases, archives, swept, upTo, upTo, position, freed)
                : this;
    }

    RetentionPlan resumingAt(SweepPosition next) {
        return new RetentionPlan(bases, archives, swept, hidden, lost, next, freed);
    }

    /** This plan, if no mail was deleted since {@code before}. */
    RetentionPlan withoutLossSince(InstalledCheckpoint before) {
        return new RetentionPlan(
                bases, archives, swept, hidden, before.retained().lost(), position, freed);
    }

    /** Whether this plan drops more of the past than {@code before} did. */
    boolean sweepsBeyond(InstalledCheckpoint before) {
        return swept.isAfter(before.retained().swept());
    }

    /** This plan with {@code others} as its archives, and with {@code merged} freed. */
    RetentionPlan with(List<Archive> others, List<ObjectId> merged) {
        List<ObjectId> all = new ArrayList<>(freed);
        all.addAll(merged);
        return new RetentionPlan(bases, others, swept, hidden, lost, position, all);
    }

    /**
     * The plan once {@code before} is replaced.
     *
     * @param unused objects of {@code before} that the new checkpoint does not reuse. Those that
     *     the newest base needs are kept with it; the others are freed. Older bases need no check:
     *     if an older base and {@code before} share an object, the newest base has it, too.
     */
    RetentionPlan replaced(InstalledCheckpoint before, Set<ObjectId> unused) {
        if (bases.isEmpty()) {
            List<ObjectId> all = new ArrayList<>(freed);
            all.addAll(unused);
            return new RetentionPlan(bases, archives, swept, hidden, lost, position, all);
        }
        Map<ObjectId, ModSeq> written = new HashMap<>();
        for (CheckpointRoot.Bundle it : before.bundles()) {
            written.put(it.id(), it.writtenAt());
        }
        for (CheckpointRoot.Delta it : before.deltas()) {
            it.parts().forEach(part -> written.put(part, it.writtenAt()));
        }
        ModSeq own = before.checkpoint().map(Checkpoint::seq).orElse(ModSeq.ZERO);
        BaseCheckpoint newest = bases.getLast();
        List<ObjectId> held = new ArrayList<>(newest.objects());
        List<ObjectId> all = new ArrayList<>(freed);
        for (ObjectId it : unused) {
            (newest.isFrom(written.getOrDefault(it, own)) ? held : all).add(it);
        }
        List<BaseCheckpoint> after = new ArrayList<>(bases);
        after.set(
                bases.size() - 1,
                new BaseCheckpoint(newest.seq(), newest.time(), newest.root(), held));
        return new RetentionPlan(after, archives, swept, hidden, lost, position, all);
    }

    RetainedPast retained() {
        return new RetainedPast(bases, archives, swept, hidden, lost, position);
    }
}
