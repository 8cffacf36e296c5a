package io.culver.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Utf8Test {
    @Test
    void keepsAByteOrderMarkAndAReplacementCharacter() {
        byte[] octets = HexFormat.of().parseHex("efbbbf61c3a4efbfbdf09f93ab");
        assertEquals(Optional.of("\uFEFFaä\uFFFD📫"), Utf8.decode(octets));
    }

    /** ISO 8859-1, a cut sequence, an overlong one, a surrogate, and one above U+10FFFF. */
    @ParameterizedTest
    @ValueSource(strings = {"e461", "61e282", "c0af", "eda080", "f4908080"})
    void refusesWhatIsNotWellFormed(String hex) {
        assertEquals(Optional.empty(), Utf8.decode(HexFormat.of().parseHex(hex)));
    }
}
