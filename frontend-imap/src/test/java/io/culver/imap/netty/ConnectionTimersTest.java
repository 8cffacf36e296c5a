package io.culver.imap.netty;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.limits.Timeouts;
import io.culver.imap.session.Input;
import io.culver.testkit.ManualClock;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Heartbeats and autologout of a silent connection. RFC 9051 §5.4, rule A14 */
class ConnectionTimersTest {

    private static final Duration HALF_AN_HOUR = Duration.ofMinutes(30);

    private final EmbeddedChannel channel = stopped();
    private final List<Input> inputs = new ArrayList<>();
    private final ConnectionTimers timers =
            new ConnectionTimers(
                    channel.eventLoop(),
                    Timeouts.STANDARD,
                    inputs::add,
                    () -> false,
                    new ManualClock());

    private static EmbeddedChannel stopped() {
        var channel = new EmbeddedChannel();
        channel.freezeTime();
        return channel;
    }

    /** Advances the time; each timer may start the next one. */
    private void advance(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
        }
    }

    private boolean isTimedOut() {
        return inputs.contains(new Input.TimedOut());
    }

    @Test
    void timesOutAfterHalfAnHour() {
        timers.loggedIn(0);
        advance(HALF_AN_HOUR);
        assertFalse(isTimedOut());
        advance(HALF_AN_HOUR);
        assertTrue(isTimedOut());
    }

    @Test
    void measuresFromTheLastInput() {
        timers.loggedIn(0);
        for (int i = 0; i < 5; i++) {
            advance(HALF_AN_HOUR.minusMinutes(1));
            timers.heard();
        }
        assertFalse(isTimedOut());
    }
}
