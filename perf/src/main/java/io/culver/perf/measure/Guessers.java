package io.culver.perf.measure;

import io.culver.perf.server.MailServer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Clients that try wrong passwords, each on a new connection, until they are closed. */
final class Guessers implements AutoCloseable {
    static final int GUESSES_PER_SECOND = 1_000;
    private static final int CONNECTIONS = 2_000; // while none is free, no guess is made

    private final MailServer server;
    private final Semaphore free = new Semaphore(CONNECTIONS);
    private final AtomicInteger tried = new AtomicInteger();
    private final AtomicInteger answered = new AtomicInteger();
    private final long begin = System.nanoTime();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    private Guessers(MailServer server) {
        this.server = server;
    }

    static Guessers start(MailServer server) {
        var guessers = new Guessers(server);
        var _ =
                guessers.clock.scheduleAtFixedRate(
                        guessers::next,
                        0,
                        TimeUnit.SECONDS.toNanos(1) / GUESSES_PER_SECOND,
                        TimeUnit.NANOSECONDS);
        return guessers;
    }

    /** Returns how many guesses the server has answered each second. */
    double answeredPerSecond() {
        return answered.get() / ((System.nanoTime() - begin) / 1e9);
    }

    @Override
    public void close() {
        clock.close();
        threads.close();
    }

    private void next() {
        if (free.tryAcquire()) {
            threads.execute(this::guess);
        }
    }

    private void guess() {
        try {
            // Culver would refuse guesses at one user unchecked, and that user's logins from here.
            server.guess("user-" + tried.incrementAndGet(), "guess");
            answered.incrementAndGet();
        } catch (RuntimeException _) {
            // the server may refuse any guess
        } finally {
            free.release();
        }
    }
}
