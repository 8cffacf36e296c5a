package io.culver.simulation.net;

import io.culver.simulation.time.SimulatedProcess;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/** Runs tasks one after the other, in threads of a process. */
public final class SerialExecutor implements Executor {
    private final SimulatedProcess process;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean isRunning;

    public SerialExecutor(SimulatedProcess process) {
        this.process = process;
    }

    @Override
    public void execute(Runnable task) {
        waiting.add(task);
        if (!isRunning) {
            isRunning = true;
            process.spawn(this::run);
        }
    }

    private void run() {
        for (Runnable task = waiting.poll(); task != null; task = waiting.poll()) {
            task.run();
        }
        isRunning = false;
    }
}
