package io.culver.testkit.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProofScheduleTest {
    @ParameterizedTest
    @CsvSource({
        "'', '', ''",
        "'always,storms', '', ''",
        "storms, 1120, ''",
        "storms, 1119, left out for lack of time",
        "clients, '', in another group of proofs",
        "clients, 1, in another group of proofs"
    })
    void decidesOnAStormOfTwoMinutes(String groups, String deadline, String obstacle) {
        assertEquals(
                obstacle,
                ProofSchedule.parse(groups, deadline)
                        .obstacle(
                                ProofGroup.STORMS,
                                Duration.ofMinutes(2),
                                Instant.ofEpochSecond(1000))
                        .orElse(""));
    }

    @Test
    void refusesAnUnknownGroup() {
        assertThrows(IllegalArgumentException.class, () -> ProofSchedule.parse("storm", ""));
    }
}
