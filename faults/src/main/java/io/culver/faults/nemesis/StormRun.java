package io.culver.faults.nemesis;

import io.culver.faults.history.Event;
import io.culver.faults.history.Outcome;
import io.culver.faults.history.Verb;
import io.culver.faults.storm.Storm;
import io.culver.faults.storm.StormClock;
import io.culver.faults.storm.StormSetting;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs a storm on a cluster while a {@link Nemesis} injects faults. */
public final class StormRun {
    /**
     * The periods without faults at the start and at the end, at most a tenth of the storm each:
     * caches are cold at first, and at the end no commands are left to show the recovery.
     */
    private static final Duration EDGE = Duration.ofSeconds(20);

    private static final int TENTH = 10;

    private static final Set<Verb> CHANGES =
            Set.of(Verb.APPEND, Verb.STORE, Verb.COPY, Verb.MOVE, Verb.EXPUNGE);

    /**
     * Acknowledged changes before each single fault: one that hits an idle server shows nothing.
     */
    private static final int CHANGES_BEFORE_FAULT = 50;

    private final AtomicLong changes = new AtomicLong();
    private final StormSetting setting;
    private final Storm storm;
    private final Nemesis nemesis;

    /**
     * @param length the length of each fault
     * @param history receives events from many threads
     */
    public StormRun(
            StormCluster cluster, StormSetting setting, Duration length, Consumer<Event> history) {
        var clock = new StormClock();
        var random = new SplittableRandom(setting.seed());
        this.setting = setting;
        storm = new Storm(setting, clock, history.andThen(this::count));
        storm.addJmap(cluster.jmapEndpoints());
        nemesis =
                new Nemesis(
                        new FaultContext(cluster, length, random, new Progress()), clock, history);
    }

    /**
     * Repeats the faults for the configured duration, and removes the last one before the final
     * phase.
     *
     * @param calm the pause between two faults
     */
    public void repeat(List<Fault> faults, Duration calm) throws InterruptedException {
        Duration tenth = setting.duration().dividedBy(TENTH);
        Duration edge = tenth.compareTo(EDGE) < 0 ? tenth : EDGE;
        long last = System.nanoTime() + setting.duration().minus(edge).toNanos();
        BooleanSupplier mayContinue = () -> !storm.isOver() && System.nanoTime() < last;
        during(() -> {
            Nemesis.rest(edge, mayContinue);
            // The last fault may wait until it has hit some requests.
            storm.setExtended(true);
            nemesis.run(faults, calm, mayContinue);
            storm.setExtended(false);
        });
    }

    /**
     * Injects each fault once, and then stops the load.
     *
     * @return false if the load had ended earlier
     */
    boolean once(List<Fault> faults, Duration calm) throws InterruptedException {
        var isLoaded = new AtomicBoolean();
        during(() -> {
            try {
                nemesis.once(faults, calm, this::awaitChanges);
                isLoaded.set(!storm.isOver());
            } finally {
                storm.end();
            }
        });
        return isLoaded.get();
    }

    private final class Progress implements Load {
        @Override
        public long changes() {
            return changes.get();
        }

        @Override
        public boolean isOver() {
            return storm.isOver();
        }
    }

    private void count(Event event) {
        if (event.outcome() == Outcome.OK && CHANGES.contains(event.verb())) {
            changes.incrementAndGet();
        }
    }

    private void awaitChanges() throws InterruptedException {
        long enough = changes.get() + CHANGES_BEFORE_FAULT;
        Nemesis.rest(setting.duration(), () -> changes.get() < enough && !storm.isOver());
    }

    private interface Faulting {
        void run() throws IOException, InterruptedException;
    }

    /**
     * Runs the storm, and waits until the last fault is removed before the final phase. A fault
     * that fails ends the load.
     */
    private void during(Faulting faulting) throws InterruptedException {
        try (ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> work =
                    thread.submit(() -> {
                        try {
                            faulting.run();
                        } catch (IOException | InterruptedException | RuntimeException | Error e) {
                            storm.end();
                            throw e;
                        }
                        return List.<Event>of();
                    });
            storm.run(() -> await(work));
        }
    }

    private static void await(Future<?> work) throws InterruptedException {
        try {
            work.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the nemesis failed", e.getCause());
        }
    }
}
