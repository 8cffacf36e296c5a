package io.culver.simulation.time;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/** A simulated process: its threads can be paused, resumed and killed together. */
public final class SimulatedProcess {
    private static final ScopedValue<SimulatedProcess> CURRENT = ScopedValue.newInstance();

    private final Scheduler scheduler;
    private final String name;
    private final int number;
    private final ProcessThreads threads = new ProcessThreads(this);
    private final List<Runnable> held = new ArrayList<>();
    private State state = State.RUNNING;

    private enum State {
        RUNNING,
        PAUSED,
        DEAD
    }

    SimulatedProcess(Scheduler scheduler, String name) {
        this.scheduler = scheduler;
        this.name = name;
        this.number = scheduler.nextNumber();
    }

    /** Whether the caller is a thread of a simulated process. */
    public static boolean isCurrent() {
        return CURRENT.isBound();
    }

    int number() {
        return number;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    public boolean isRunning() {
        return state == State.RUNNING;
    }

    public boolean isDead() {
        return state == State.DEAD;
    }

    /** An executor that starts a thread for each task, and supports timers. */
    public ScheduledExecutorService threads() {
        return threads;
    }

    /** Starts a thread. */
    public void spawn(Runnable body) {
        StepThreads.unstarted(this::take, name, () -> guard(body)).start();
    }

    private void guard(Runnable body) {
        try {
            ScopedValue.where(CURRENT, this).run(body);
        } catch (Throwable bug) {
            scheduler.fail(new AssertionError("uncaught exception in " + name, bug));
        }
    }

    private void take(Runnable step) {
        switch (state) {
            case RUNNING -> scheduler.add(this, step);
            case PAUSED -> held.add(step);
            case DEAD -> {}
        }
    }

    /** Starts a thread later, unless the process has been killed by then. */
    Runnable spawnAfter(Duration delay, Runnable body) {
        return scheduler.at(delay, () -> spawn(body));
    }

    /** Suspends all threads wherever they are. */
    public void pause() {
        if (state == State.RUNNING) {
            state = State.PAUSED;
            held.addAll(scheduler.withdraw(this));
        }
    }

    public void resume() {
        if (state == State.PAUSED) {
            state = State.RUNNING;
            List<Runnable> steps = List.copyOf(held);
            held.clear();
            steps.forEach(it -> scheduler.add(this, it));
        }
    }

    /** Ends all threads wherever they are; their memory is lost. */
    public void kill() {
        state = State.DEAD;
        held.clear();
        scheduler.withdraw(this);
    }

    @Override
    public String toString() {
        return name;
    }
}
