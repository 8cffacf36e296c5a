package io.culver.imap.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.imap.limits.DrainConfig;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrainRateTest {
    @ParameterizedTest
    @CsvSource({"0, 60, 20", "2000, 60, 20", "3000, 60, 20", "10000, 60, 6", "10, 0, 0"})
    void keepsTheRateWhileTheTimeAllows(int clients, int seconds, int stepMilliseconds) {
        var drain = new DrainConfig(50, Duration.ofSeconds(seconds));

        assertEquals(Duration.ofMillis(stepMilliseconds), drain.step(clients));
    }
}
