package io.culver.imap.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.limits.Timeouts;
import io.culver.imap.session.Input;
import io.culver.testkit.ManualClock;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Heartbeats and autologout, on a clock that the test moves. */
class HeartbeatTest {
    private final ManualClock clock = new ManualClock();
    private final EmbeddedChannel channel = new EmbeddedChannel();

    private List<Instant> logIn(int user, Input noted) {
        List<Instant> times = new ArrayList<>();
        Consumer<Input> inputs =
                it -> {
                    if (it.equals(noted)) {
                        times.add(clock.instant());
                    }
                };
        new ConnectionTimers(
                        channel.eventLoop(),
                        Timeouts.STANDARD.withHeartbeat(Duration.ofMinutes(29)),
                        inputs,
                        () -> false,
                        clock)
                .loggedIn(user);
        return times;
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(Duration.ofSeconds(1));
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runPendingTasks();
        }
    }

    @Test
    void oneUsersConnectionsBeatTogetherAndAutologoutKeepsItsTime() {
        channel.freezeTime();
        Instant start = clock.instant();
        List<Instant> logouts = logIn(7_000, new Input.TimedOut());
        List<Instant> first = logIn(7_000, new Input.Heartbeat());
        pass(41);
        List<Instant> second = logIn(7_000, new Input.Heartbeat());
        List<Instant> other = logIn(99_000, new Input.Heartbeat());
        pass(3 * 29 * 60);
        assertEquals(3, second.size());
        assertTrue(first.containsAll(second));
        assertTrue(Collections.disjoint(first, other));
        assertEquals(start.plus(Duration.ofMinutes(32)), logouts.getFirst());
    }
}
