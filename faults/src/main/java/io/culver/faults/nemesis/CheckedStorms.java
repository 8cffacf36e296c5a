package io.culver.faults.nemesis;

import io.culver.faults.history.Event;
import io.culver.faults.invariant.Checker;
import io.culver.faults.invariant.Verdict;
import io.culver.faults.storm.Storm;
import io.culver.faults.storm.StormClock;
import io.culver.faults.storm.StormSetting;
import io.culver.perf.scale.Storms;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/** The storms of {@code perf/scale}, on clusters that it changes itself. */
public final class CheckedStorms implements Storms {
    private static final int USERS = 4;
    private static final int SESSIONS = 4;

    /** Sessions create mailboxes that exist, and name some that do not. */
    private static final Set<String> EXPECTED = Set.of("ALREADYEXISTS", "NONEXISTENT");

    @Override
    public List<String> users() {
        return IntStream.range(0, USERS).mapToObj(StormSetting::user).toList();
    }

    @Override
    public Running begin(List<InetSocketAddress> frontEnds, String password, Duration push) {
        var setting =
                new StormSetting(
                        frontEnds,
                        false,
                        USERS,
                        SESSIONS,
                        Long.MAX_VALUE,
                        Duration.ofDays(1),
                        Duration.ofMillis(200),
                        Duration.ofSeconds(2),
                        Duration.ofMinutes(1),
                        Duration.ofSeconds(1),
                        System.nanoTime(),
                        password);
        Queue<Event> history = new ConcurrentLinkedQueue<>();
        var storm = new Storm(setting, new StormClock(), history::add);
        var work =
                new FutureTask<>(() -> {
                    storm.run(() -> {});
                    return List.copyOf(history);
                });
        Thread.startVirtualThread(work);
        return new Begun(storm, history, work, push);
    }

    /** A command that the cluster should have answered with OK. */
    static boolean isFailure(Event event) {
        return switch (event.outcome()) {
            case OK -> false;
            case NO -> !EXPECTED.contains(ErrorCodes.code(event));
            case INFO -> !ErrorCodes.isAfterBye(event) && !ErrorCodes.hasNoGreeting(event);
        };
    }

    private record Begun(
            Storm storm, Queue<Event> history, FutureTask<List<Event>> work, Duration push)
            implements Running {
        @Override
        public long acknowledged() {
            if (work.state() == Future.State.FAILED) {
                throw new IllegalStateException(
                        "the storm failed: " + work.exceptionNow(), work.exceptionNow());
            }
            return history.stream().filter(Event::isOk).count();
        }

        @Override
        public void stop() {
            storm.end();
        }

        @Override
        public Result check() throws InterruptedException {
            List<Event> events;
            try {
                events = work.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("the storm failed: " + e.getCause(), e.getCause());
            }
            Verdict verdict = Checker.check(events, push);
            var report = new StormReport(events, verdict);
            return new Result(
                    verdict.total(),
                    events.stream().filter(CheckedStorms::isFailure).count(),
                    report.summary() + "\n" + report.details());
        }
    }
}
