package io.culver.proto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ThrottleLimits;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of credential arrives as it was sent. */
class LoginCodecTest {
    private static final LoginName ADA = new LoginName("ada");
    private static final LoginClient CLIENT =
            new LoginClient(InetAddress.getLoopbackAddress(), "PLAIN", "TLSv1.3", "Thunderbird");

    private static Stream<Credential> credentials() {
        return Stream.of(
                Credential.password(ADA, Secret.of("secret")),
                Credential.token(Secret.of("e30.e30.e30")),
                Credential.certificate(
                        List.of(Octets.copyOf(new byte[] {3}), Octets.copyOf(new byte[] {4}))),
                Credential.scram(ADA, "nonce", "n=ada,r=", Octets.copyOf(new byte[] {1, 2})));
    }

    @ParameterizedTest
    @MethodSource("credentials")
    void decodesWhatItEncoded(Credential credential) {
        var own = new LoginRequest(credential, Optional.empty(), CLIENT);
        assertEquals(own, LoginCodec.decode(LoginCodec.encode(own)));

        var other = new LoginRequest(credential, Optional.of(new LoginName("grace")), CLIENT);
        assertEquals(other, LoginCodec.decode(LoginCodec.encode(other)));

        var throttled =
                own.throttledAs(
                        LoginAttempt.of(
                                "ada",
                                CLIENT.address(),
                                Secret.of("secret"),
                                ThrottleLimits.STANDARD));
        assertEquals(throttled, LoginCodec.decode(LoginCodec.encode(throttled)));
    }

    @Test
    void carriesAnyMethod() {
        var credential =
                new Credential("ticket", Optional.empty(), List.of(Secret.of("a"), Secret.of("")));
        var login = new LoginRequest(credential, Optional.empty(), CLIENT);
        assertEquals(login, LoginCodec.decode(LoginCodec.encode(login)));

        var nameless = LoginCodec.encode(login).toBuilder().clearMethod().build();
        assertEquals(
                MailError.INVALID,
                assertThrows(MailException.class, () -> LoginCodec.decode(nameless)).error());
    }
}
