package io.culver.runtime.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.SickNeighbour;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowCallsTest {
    private static final SickNeighbour RELAY = SickNeighbour.of(SickNeighbour.Kind.SLOW_RELAY);

    private Instant now = Instant.EPOCH;
    private final SlowCalls calls = new SlowCalls(() -> now);

    private List<SickNeighbour> serversDuring(SickNeighbour server, Duration time) {
        return calls.time(
                server,
                () -> {
                    now = now.plus(time);
                    return calls.servers();
                });
    }

    @Test
    void namesAServerWhileItsCallHangsAndUntilOneIsFast() {
        assertEquals(List.of(), serversDuring(RELAY, SlowCalls.SLOW.minusMillis(1)));
        assertEquals(List.of(RELAY), serversDuring(RELAY, SlowCalls.SLOW));
        assertEquals(
                List.of(RELAY),
                serversDuring(SickNeighbour.of(SickNeighbour.Kind.SLOW_LDAP), Duration.ZERO));
        assertEquals(List.of(RELAY), serversDuring(RELAY, Duration.ZERO));
        assertEquals(List.of(), calls.servers());
    }

    @Test
    void forgetsAServerThatGetsNoMoreCalls() {
        assertEquals(List.of(RELAY), serversDuring(RELAY, SlowCalls.SLOW));
        now = now.plus(SlowCalls.REMEMBERED).plusSeconds(1);
        assertEquals(List.of(), calls.servers());
    }
}
