package io.culver.faults.gray;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Begins six pieces of work a second, whether or not earlier ones have ended. Thread-safe. */
final class LightLoad implements AutoCloseable {
    /** Work that takes this long hurts its user. */
    static final Duration SLOW = Duration.ofSeconds(2);

    private static final Duration PAUSE = Duration.ofSeconds(1).dividedBy(6);

    private static final List<Work> IN_TURN = List.of(Work.values());

    private final Users users;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Attempt> attempts = new CopyOnWriteArrayList<>();

    /** One piece of work. Its times are of {@link System#nanoTime}. */
    static final class Attempt {
        private final Work work;
        private final String user;
        private final long begun = System.nanoTime();
        private volatile Optional<Duration> taken = Optional.empty();
        private volatile Optional<String> failure = Optional.empty();

        Attempt(Work work, String user) {
            this.work = work;
            this.user = user;
        }

        Work work() {
            return work;
        }

        String user() {
            return user;
        }

        long begun() {
            return begun;
        }

        Optional<String> failure() {
            return failure;
        }

        /** So far, if it has not ended. */
        Duration time() {
            return taken.orElseGet(() -> Duration.ofNanos(System.nanoTime() - begun));
        }

        boolean isHurt() {
            return failure.isPresent() || time().compareTo(SLOW) >= 0;
        }

        boolean isServed() {
            return taken.isPresent() && !isHurt();
        }
    }

    LightLoad(Users users) {
        this.users = users;
        var _ =
                timer.scheduleAtFixedRate(
                        this::beginNext, 0, PAUSE.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void beginNext() {
        int turn = attempts.size();
        Work work = IN_TURN.get(turn % IN_TURN.size());
        var attempt = new Attempt(work, Users.nameOf(work, turn));
        attempts.add(attempt);
        clients.execute(() -> run(attempt));
    }

    private void run(Attempt attempt) {
        try {
            users.run(attempt.work, attempt.user);
        } catch (IOException | RuntimeException | AssertionError failure) {
            attempt.failure = Optional.of(String.valueOf(failure.getMessage()));
        }
        attempt.taken = Optional.of(attempt.time());
    }

    /** In the order of their beginnings. */
    List<Attempt> attempts() {
        return List.copyOf(attempts);
    }

    /** Waits for the work that has begun. */
    @Override
    public void close() {
        timer.shutdownNow();
        timer.close();
        clients.close();
    }
}
