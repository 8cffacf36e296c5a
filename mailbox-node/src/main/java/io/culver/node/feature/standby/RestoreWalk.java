package io.culver.node.feature.standby;

import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.model.LoginName;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.walk.WalkListener;
import io.culver.node.frame.walk.WalkPosition;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Undeletes accounts slice by slice, and then restores all. A task resumes near the place that it
 * had reached.
 */
public final class RestoreWalk implements WalkListener {
    static final int BETWEEN_POINTS = 100;

    /** Failures, and users who act for others, that a result names. */
    static final int NAMED = 50;

    /**
     * The resume point.
     *
     * @param slices whose accounts are undeleted
     */
    public record Point(int slices, WalkPosition position, RestoreSite.Progress sums) {}

    private final Call<StandbyTopic> on;
    private final RestoreJobs jobs;
    private final Instant at;
    private final Consumer<RestoreSite.Progress> progress;
    private final List<String> failures = new ArrayList<>();
    private final List<LoginName> actingUsers = new ArrayList<>();
    private Optional<String> refusal = Optional.empty();
    private long accounts;
    private long undeleted;
    private long messages;
    private long failed;
    private long acting;

    RestoreWalk(Call<StandbyTopic> on, Instant at, Consumer<RestoreSite.Progress> progress) {
        this.on = on;
        this.at = at;
        this.progress = progress;
        jobs = on.topic().restoreJobs();
    }

    RestoreSite.Progress run(boolean allowsNewReaders) {
        Point from = on.task().kept(Point.class).orElse(new Point(0, WalkPosition.START, sums()));
        accounts = from.sums.accounts();
        undeleted = from.sums.undeleted();
        messages = from.sums.messages();
        failed = from.sums.failed();
        acting = from.sums.acting();
        failures.addAll(from.sums.firstFailures());
        actingUsers.addAll(from.sums.firstActing());
        DirectorySlice.ALL.stream().skip(from.slices).forEach(this::undelete);
        AccountJob restore = allowsNewReaders ? jobs.restoreToAll() : jobs.restore();
        jobs.all().walk(restore, RestoreJobs.argument(at, on.caller()), from.position, this);
        return sums();
    }

    private void undelete(DirectorySlice slice) {
        List<Deletion> found = new ArrayList<>();
        on.directory().forEachDeletion(slice, slice, found::add);
        found.removeIf(it -> it.isErased() || !it.time().isAfter(at));
        for (List<Deletion> some :
                found.stream().gather(Gatherers.windowFixed(SiteLimits.PER_CALL)).toList()) {
            List<Optional<String>> outcomes = new ArrayList<>();
            // The jobs need the slots.
            Step.pause(
                    () -> outcomes.addAll(Parallel.map(SiteLimits.AT_ONCE, some, this::undelete)));
            for (Optional<String> failure : outcomes) {
                undeleted += failure.isEmpty() ? 1 : 0;
                report(failure);
            }
        }
        if (!found.isEmpty()) {
            on.task().keep(new Point(slice.index() + 1, WalkPosition.START, sums()));
        }
    }

    /** Returns the failure. */
    private Optional<String> undelete(Deletion deletion) {
        DirectoryEntry entry = deletion.entry();
        var order =
                new JobOrder(
                        entry.account(),
                        Optional.of(entry.login()),
                        RestoreJobs.argument(at, on.caller()));
        Queue<String> notes = new ConcurrentLinkedQueue<>();
        jobs.all().jobs().run(jobs.undelete(), order, news -> news.note().ifPresent(notes::add));
        return notes.stream().findFirst().map(it -> entry.login() + ": " + it);
    }

    @Override
    public void news(LoginName account, News news) {
        refusal = news.note().map(it -> account + ": " + it).or(() -> refusal);
        report(Optional.empty());
    }

    @Override
    public void ended(LoginName account, News totals, WalkPosition position) {
        accounts += refusal.isEmpty() ? 1 : 0;
        messages += totals.count(0);
        acting += totals.count(1);
        if (totals.count(1) > 0 && actingUsers.size() < NAMED) {
            actingUsers.add(account);
        }
        report(refusal);
        refusal = Optional.empty();
        if ((accounts + failed) % BETWEEN_POINTS == 0) {
            on.task().keep(new Point(DirectorySlice.COUNT, position, sums()));
        }
    }

    private void report(Optional<String> failure) {
        failed += failure.isPresent() ? 1 : 0;
        failure.filter(_ -> failures.size() < NAMED).ifPresent(failures::add);
        progress.accept(
                new RestoreSite.Progress(
                        false, accounts, undeleted, messages, failed, failure, List.of(), acting,
                        List.of()));
    }

    private RestoreSite.Progress sums() {
        return new RestoreSite.Progress(
                true,
                accounts,
                undeleted,
                messages,
                failed,
                Optional.empty(),
                List.copyOf(failures),
                acting,
                List.copyOf(actingUsers));
    }
}
