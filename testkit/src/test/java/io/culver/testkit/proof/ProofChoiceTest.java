package io.culver.testkit.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProofChoiceTest {
    @ParameterizedTest
    @CsvSource({"'', ''", "'always,storms', ''", "storms, ''", "clients, in the group storms"})
    void decidesOnAStorm(String groups, String obstacle) {
        assertEquals(obstacle, ProofChoice.parse(groups).obstacle(ProofGroup.STORMS).orElse(""));
    }

    @Test
    void refusesAnUnknownGroup() {
        assertThrows(IllegalArgumentException.class, () -> ProofChoice.parse("storm"));
    }
}
