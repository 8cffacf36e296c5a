package io.culver.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.text.Normalizer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NormalizationTest {
    @ParameterizedTest
    @EnumSource
    void equalsJavasForAllTextThatANameCanHave(Normalizer.Form form) {
        String text =
                ("e\u0301\u0316 \u1100\u1161 \uFF76\uFF9E" + "\u0301\u0316".repeat(60)).repeat(20);

        assertEquals(Normalizer.normalize(text, form), Normalization.of(text, form));
    }

    /** Sorting the whole run would put all marks of the lower class first. */
    @Test
    void sortsALongRunInPieces() {
        String text = "x" + "\u0301".repeat(Normalization.MARKS) + "\u0316".repeat(1_000);

        assertEquals(text, Normalization.of(text, Normalizer.Form.NFC));
    }
}
