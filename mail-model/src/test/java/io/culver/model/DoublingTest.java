package io.culver.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoublingTest {
    @ParameterizedTest
    @CsvSource({"0, 2", "1, 2", "2, 4", "4, 16", "5, 30", "2147483647, 30"})
    void doublesUpToTheLongestPause(int failures, int seconds) {
        var pauses = new Doubling(Duration.ofSeconds(2), Duration.ofSeconds(30));

        assertEquals(Duration.ofSeconds(seconds), pauses.after(failures));
    }
}
