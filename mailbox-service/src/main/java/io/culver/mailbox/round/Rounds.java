package io.culver.mailbox.round;

import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the {@link Round}s of a node, each on a virtual thread. Thread-safe. */
public final class Rounds {
    private static final Logger log = LoggerFactory.getLogger(Rounds.class);

    /** Before the alert, so that one failure of a daily round raises none. */
    private static final Duration FIRST_RETRY = Duration.ofMinutes(10);

    private static final Duration LATER_RETRY = Duration.ofHours(1);

    private final Executor background;
    private final Peers peers;
    private final Pause pause;
    private final MeterRegistry meters;

    /**
     * @param background runs a task on the calling thread, after the commands that wait
     * @param pause throws {@link CancellationException} when the node stops
     */
    public Rounds(Executor background, Peers peers, Pause pause, MeterRegistry meters) {
        this.background = background;
        this.peers = peers;
        this.pause = pause;
        this.meters = meters;
    }

    /** Returns the round's thread, for a caller that must interrupt long requests. */
    public Thread start(Round round) {
        return Thread.ofVirtual().name("round-" + round.name()).start(new Loop(round));
    }

    /** Repeats a round on the calling thread, until the node stops. */
    public void run(Round round) {
        new Loop(round).run();
    }

    private final class Loop implements Runnable {
        private final Round round;
        private final Pause waiting;
        private final Pass pass;
        private final Timer passes;
        private final Counter failures;
        private volatile boolean isFailing;

        /** When the first pass since the last complete one began, in nanoseconds. */
        private volatile OptionalLong since = OptionalLong.empty();

        Loop(Round round) {
            this.round = round;
            waiting =
                    round.pause()
                            .<Pause>map(own ->
                                    time -> {
                                        own.forAbout(time);
                                        requireRunning();
                                    })
                            .orElse(pause);
            pass = new Pass(peers, waiting);
            passes = meters.timer("culver_round_seconds", "round", round.name());
            failures = meters.counter("culver_round_failures_total", "round", round.name());
        }

        private long nanos() {
            return meters.config().clock().monotonicTime();
        }

        private long lateSeconds() {
            long now = nanos();
            return pass.lateness(Duration.ofNanos(now - since.orElse(now)), round.period())
                    .toSeconds();
        }

        /** None for a second loop of the same name. */
        private List<Gauge> gauges() {
            if (meters.find("culver_round_failing").tag("round", round.name()).gauge() != null) {
                return List.of();
            }
            return List.of(
                    Gauge.builder("culver_round_late_seconds", this::lateSeconds)
                            .tag("round", round.name())
                            .register(meters),
                    Gauge.builder("culver_round_failing", () -> isFailing ? 1 : 0)
                            .tag("round", round.name())
                            .register(meters));
        }

        @Override
        public void run() {
            List<Gauge> gauges = gauges();
            try {
                waiting.forAbout(round.first());
                while (true) {
                    passes.record(this::tryPass);
                    waiting.forAbout(pass.takeNext().orElse(round.period()));
                }
            } catch (CancellationException _) {
                // The round has ended. Another node, or the next process, continues its work.
                gauges.forEach(meters::remove);
            }
        }

        /**
         * Only a pause ends the round: a cancelled call of the work is a failure like any other.
         */
        private void tryPass() {
            since = OptionalLong.of(since.orElseGet(this::nanos));
            Executor executor = round.isUrgent() ? Runnable::run : background;
            try {
                executor.execute(() -> round.work().accept(pass));
                isFailing = false;
                since = OptionalLong.empty();
            } catch (RuntimeException | OutOfMemoryError | StackOverflowError failure) {
                waiting.forAbout(Duration.ZERO);
                failures.increment();
                Duration retry =
                        Collections.min(
                                List.of(round.period(), isFailing ? LATER_RETRY : FIRST_RETRY));
                pass.nextAfter(pass.takeNext().orElse(retry));
                report(failure);
            }
        }

        /** Warns once for failures in a row, as some rounds run each second. */
        private void report(Throwable failure) {
            if (isFailing) {
                log.atDebug()
                        .addKeyValue("round", round.name())
                        .setCause(failure)
                        .log("Background work failed again");
            } else {
                log.atWarn()
                        .addKeyValue("round", round.name())
                        .setCause(failure)
                        .log("Background work failed; its next pass retries");
            }
            isFailing = true;
        }

        private void requireRunning() {
            pause.forAbout(Duration.ZERO);
        }
    }
}
