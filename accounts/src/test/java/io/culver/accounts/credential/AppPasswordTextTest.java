package io.culver.accounts.credential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AppPasswordTextTest {
    private static final Secret WRITTEN = Secret.of("k3zqa-bcdef-ghijk-lmnop-qrst7");

    @Test
    void generatesFiveGroupsOfBase32() {
        var random = new Random(1);
        Secret first = AppPasswordText.generate(random);
        String text = new String(first.reveal(), StandardCharsets.US_ASCII);
        assertTrue(text.matches("([a-z2-7]{5}-){4}[a-z2-7]{5}"), text);
        assertTrue(AppPasswordText.digest(first).isPresent());
        assertNotEquals(first, AppPasswordText.generate(random));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "k3zqabcdefghijklmnopqrst7",
                "K3ZQA BCDEF GHIJK LMNOP QRST7",
                " k3zqa-bcdef-ghijk-lmnop-qrst7 "
            })
    void ignoresHowItIsTyped(String typed) {
        assertEquals(AppPasswordText.digest(WRITTEN), AppPasswordText.digest(Secret.of(typed)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "correct horse battery",
                "k3zqabcdefghijklmnopqrst",
                "k3zqabcdefghijklmnopqrst77",
                "k3zqabcdefghijklmnopqrst1",
                "\u212a3zqabcdefghijklmnopqrst7"
            })
    void isNoOtherPassword(String other) {
        assertEquals(Optional.empty(), AppPasswordText.digest(Secret.of(other)));
    }
}
