package io.culver.model.email;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SenderIdentityTest {
    @ParameterizedTest
    @CsvSource({
        "ada@ü.de, true",
        "Ada+Shop@Ü.de, true",
        "ada+a+b@xn--tda.de, true",
        "adam@ü.de, false",
        "ad@ü.de, false",
        "ada+shop@u.de, false",
        "ada+a b@ü.de, false",
        "ada+a@b@ü.de, false",
        "ada, false"
    })
    void aFormHasOnlyADetailOrAnotherSpelling(String address, boolean isForm) {
        assertEquals(isForm, SenderIdentity.isFormOf(address, "ada@ü.de"));
    }

    @Test
    void anAliasWithAPlusHasNoDetails() {
        assertFalse(SenderIdentity.isFormOf("x+y+z@a.de", "x+y@a.de"));
    }
}
