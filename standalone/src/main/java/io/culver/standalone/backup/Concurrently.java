package io.culver.standalone.backup;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs jobs that wait for disks or other programs, several at once. */
final class Concurrently {
    interface Job {
        void run() throws IOException, InterruptedException;
    }

    private Concurrently() {}

    /** After a failure, begins no other job, waits for those that run, and throws the failure. */
    static void run(List<Job> jobs, int atOnce) throws IOException {
        Queue<Job> left = new ConcurrentLinkedQueue<>(jobs);
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread::new)) {
            for (int i = 0; i < Math.min(atOnce, jobs.size()); i++) {
                threads.execute(() -> work(left, failures));
            }
        }
        switch (failures.peek()) {
            case null -> {}
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            case Throwable e -> throw new IOException(e);
        }
    }

    private static void work(Queue<Job> left, Queue<Throwable> failures) {
        for (Job job = left.poll(); job != null && failures.isEmpty(); job = left.poll()) {
            try {
                job.run();
            } catch (IOException | InterruptedException | RuntimeException | Error e) {
                failures.add(e);
            }
        }
    }
}
