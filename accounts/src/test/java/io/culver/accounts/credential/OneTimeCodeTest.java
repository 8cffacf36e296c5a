package io.culver.accounts.credential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.LoginName;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OneTimeCodeTest {
    private static final Octets SEED =
            Octets.wrap("12345678901234567890".getBytes(StandardCharsets.US_ASCII));

    /** The last six of the eight digits in RFC 6238 appendix B. */
    @ParameterizedTest
    @CsvSource({
        "59, 287082",
        "1111111109, 081804",
        "1111111111, 050471",
        "1234567890, 005924",
        "2000000000, 279037",
        "20000000000, 353130"
    })
    void makesTheCodesOfTheStandard(long seconds, String code) {
        assertEquals(code, OneTimeCode.at(SEED, Instant.ofEpochSecond(seconds)));
    }

    @ParameterizedTest
    @CsvSource({"-60, false", "-30, true", "0, true", "30, true", "60, false"})
    void acceptsTheStepsBesideTheCurrentOne(long lateness, boolean isAccepted) {
        Instant time = Instant.ofEpochSecond(1111111109);
        OptionalLong step = OptionalLong.of(time.getEpochSecond() / 30);
        assertEquals(
                isAccepted ? step : OptionalLong.empty(),
                OneTimeCode.step(SEED, "081804", time.plus(Duration.ofSeconds(lateness))));
    }

    @Test
    void describesItselfToAuthenticatorApps() {
        assertEquals(
                "otpauth://totp/example.org:ada%40example.org"
                        + "?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=example.org",
                OneTimeCode.uri(new LoginName("ada@example.org"), SEED).toString());
        assertEquals(
                "otpauth://totp/Culver:ada"
                        + "?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Culver",
                OneTimeCode.uri(new LoginName("ada"), SEED).toString());
    }
}
