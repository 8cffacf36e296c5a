package io.culver.model.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowCallsTest {
    private Instant now = Instant.EPOCH;
    private final SlowCalls calls = new SlowCalls(() -> now);

    private List<String> serversDuring(String server, Duration time) {
        return calls.time(
                server,
                () -> {
                    now = now.plus(time);
                    return calls.servers();
                });
    }

    @Test
    void namesAServerWhileItsCallHangsAndUntilOneIsFast() {
        assertEquals(List.of(), serversDuring("relay", SlowCalls.SLOW.minusMillis(1)));
        assertEquals(List.of("relay"), serversDuring("relay", SlowCalls.SLOW));
        assertEquals(List.of("relay"), serversDuring("ldap", Duration.ZERO));
        assertEquals(List.of("relay"), serversDuring("relay", Duration.ZERO));
        assertEquals(List.of(), calls.servers());
    }

    @Test
    void forgetsAServerThatGetsNoMoreCalls() {
        assertEquals(List.of("relay"), serversDuring("relay", SlowCalls.SLOW));
        now = now.plus(SlowCalls.REMEMBERED).plusSeconds(1);
        assertEquals(List.of(), calls.servers());
    }
}
