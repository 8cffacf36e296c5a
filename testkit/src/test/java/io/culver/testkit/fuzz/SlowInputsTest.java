package io.culver.testkit.fuzz;

import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SlowInputsTest {
    private static final byte[] INPUT = {'a'};

    private long sum;

    private void readEach(byte[] octets) {
        for (byte octet : octets) {
            sum = 31 * sum + octet;
        }
    }

    @Test
    void findsQuadraticWorkAndPassesLinearWork() {
        SlowInputs.check(INPUT, this::readEach);

        assertThrows(
                AssertionError.class,
                () ->
                        SlowInputs.check(
                                INPUT,
                                it -> {
                                    for (int i = 0; i < it.length / 8; i++) {
                                        readEach(it);
                                    }
                                }));
    }
}
