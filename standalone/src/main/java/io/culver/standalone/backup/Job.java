package io.culver.standalone.backup;

import io.culver.runtime.Parallel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Work that waits for a disk or another program. */
interface Job {
    void run() throws IOException, InterruptedException;

    /** After a failure, begins no other job, waits for those that run, and throws the failure. */
    static void runAll(List<Job> jobs, int atOnce) throws IOException {
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread::new)) {
            Parallel.forEach(threads, atOnce, jobs, Job::runUnchecked);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private static void runUnchecked(Job job) {
        try {
            job.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException | Error e) {
            throw new UncheckedIOException(new IOException(e));
        }
    }
}
