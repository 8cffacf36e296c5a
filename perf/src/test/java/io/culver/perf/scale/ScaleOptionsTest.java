package io.culver.perf.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ScaleOptionsTest {
    private static ScaleOptions parse(String line) {
        return ScaleOptions.parse(List.of(line.split(" ", -1)));
    }

    @Test
    void readsSizesAndCases() {
        ScaleOptions options = parse("--only idle,memory --nodes 8 --accounts 500 --delay 10");
        assertEquals(Set.of(ScaleCase.IDLE, ScaleCase.MEMORY), options.cases());
        assertEquals(8, options.nodes());
        assertEquals(500, options.accounts().orElseThrow());
        assertEquals(Duration.ofMillis(10), options.delay());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--only idel | no such case: idel",
                "--nodes | --nodes needs a value",
                "--nodes 1 | --nodes takes a number from 2 to 64, not 1",
                "--delay -1 | --delay takes a number from 0 to 1000, not -1",
                "--cap NaN | --cap takes 0.05 cores or more, not NaN",
                "--checkout nowhere | nowhere is no checkout: it has no ./culver",
                "--fast | unknown option: --fast"
            })
    void namesWhatIsWrong(String line, String message) {
        assertEquals(
                message,
                assertThrows(IllegalArgumentException.class, () -> parse(line)).getMessage());
    }
}
