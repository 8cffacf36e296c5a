package io.culver.imap.netty;

import io.culver.imap.limits.Timeouts;
import io.culver.imap.session.Input;
import io.netty.util.concurrent.EventExecutor;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The timers of a connection: the login deadline, then heartbeats while the client is silent, and
 * autologout. RFC 9051 §5.4. Confined to the event loop.
 */
final class ConnectionTimers {

    /** The number of checks in one autologout period. A timer for each command would cost more. */
    private static final int CHECKS = 15;

    private final EventExecutor eventLoop;
    private final Timeouts timeouts;
    private final Consumer<Input> inputs;
    private final BooleanSupplier isBusy;
    private final Clock clock;
    private Future<?> next;
    private Optional<Future<?>> heartbeat = Optional.empty();
    private int silentChecks;

    /**
     * @param isBusy whether a command of the client runs or waits: the client does not count as
     *     silent then
     */
    ConnectionTimers(
            EventExecutor eventLoop,
            Timeouts timeouts,
            Consumer<Input> inputs,
            BooleanSupplier isBusy,
            Clock clock) {
        this.clock = clock;
        this.eventLoop = eventLoop;
        this.timeouts = timeouts;
        this.inputs = inputs;
        this.isBusy = isBusy;
        this.next = loginDeadline();
    }

    private Future<?> loginDeadline() {
        return after(timeouts.login(), () -> inputs.accept(new Input.TimedOut()));
    }

    /**
     * Begins to measure silence.
     *
     * @param user the same number at all front ends
     */
    void loggedIn(int user) {
        stop();
        next = after(timeouts.autologout().dividedBy(CHECKS), this::check);
        beatAfter(Duration.ZERO, user);
    }

    /** Begins another login deadline. */
    void loggedOut() {
        stop();
        next = loginDeadline();
    }

    /** Must be called when the client has sent something. */
    void heard() {
        silentChecks = 0;
    }

    void stop() {
        next.cancel(false);
        heartbeat.ifPresent(it -> it.cancel(false));
    }

    /** The first check may follow the last input at once. */
    private void check() {
        silentChecks = isBusy.getAsBoolean() ? 0 : silentChecks + 1;
        next = after(timeouts.autologout().dividedBy(CHECKS), this::check);
        if (silentChecks > CHECKS) {
            inputs.accept(new Input.TimedOut());
        }
    }

    /**
     * All connections of a user beat at the same times of the clock, so that a phone wakes once.
     */
    private void beatAfter(Duration least, int user) {
        long wait =
                Math.floorMod(
                        user - clock.millis() - least.toMillis(), timeouts.heartbeat().toMillis());
        heartbeat = Optional.of(after(least.plusMillis(wait), () -> beat(user)));
    }

    private void beat(int user) {
        beatAfter(timeouts.heartbeat().dividedBy(2), user); // a timer may be slightly early
        if (!isBusy.getAsBoolean()) {
            inputs.accept(new Input.Heartbeat());
        }
    }

    private Future<?> after(Duration time, Runnable task) {
        return eventLoop.schedule(task, time.toMillis(), TimeUnit.MILLISECONDS);
    }
}
