package io.culver.accounts.source.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.nimbusds.jwt.JWTClaimsSet;
import io.culver.accounts.source.oidc.OpenIdConfig.Client;
import io.culver.accounts.source.oidc.OpenIdConfig.Introspection;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.SignOnRefusal;
import io.culver.testkit.ManualClock;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** Email addresses as login names. Some providers let users enter any address. */
class ClaimRulesTest {
    private static final String ISSUER = "https://login.example.org";
    private static final LoginName ADA = new LoginName("ada@example.org");

    private static ClaimRules rules() throws NoSuchAlgorithmException {
        var config =
                new OpenIdConfig(
                        URI.create(ISSUER),
                        SSLContext.getDefault(),
                        Set.of("culver"),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        "email",
                        "",
                        Introspection.NEVER,
                        new Client("", Secret.of("")),
                        false,
                        false,
                        true);
        return new ClaimRules(config, new ManualClock());
    }

    private static LoginName user(Map<String, Object> token, Map<String, Object> more)
            throws NoSuchAlgorithmException {
        return rules().user(List.of(token, more));
    }

    private static void assertUnverified(Map<String, Object> token, Map<String, Object> more) {
        var refusal = assertThrows(MailException.class, () -> user(token, more));
        assertEquals(Optional.of(SignOnRefusal.UNVERIFIED), SignOnRefusal.of(refusal));
    }

    private static Map<String, Object> ada(String claim, Object value) {
        return Map.of("email", ADA.value(), claim, value);
    }

    @Test
    void anAddressMustBeVerified() throws NoSuchAlgorithmException {
        assertEquals(ADA, user(ada("email_verified", true), Map.of()));
        assertEquals(ADA, user(ada("email_verified", "true"), Map.of()));
        assertEquals(ADA, user(ada("xms_edov", true), Map.of()));
        assertUnverified(ada("email_verified", false), Map.of());
        assertUnverified(ada("email_verified", "false"), Map.of());
        assertUnverified(ada("xms_edov", false), Map.of());
        assertUnverified(ada("name", "Ada"), Map.of());
    }

    @Test
    void aFurtherStatementVerifiesOnlyTheSameAddress() throws NoSuchAlgorithmException {
        Map<String, Object> silent = ada("name", "Ada");
        assertEquals(ADA, user(silent, ada("email_verified", true)));
        assertUnverified(silent, Map.of("email", "eve@example.org", "email_verified", true));
        assertUnverified(ada("email_verified", false), ada("email_verified", true));
    }

    @Test
    void onlyGoogleMayNameItselfWithoutAScheme() {
        var google = new JWTClaimsSet.Builder().issuer("accounts.google.com").build();
        var other = new JWTClaimsSet.Builder().issuer("login.example.org").build();
        URI googles = URI.create("https://accounts.google.com");
        assertEquals("accounts.google.com", CodeFlow.expected(googles, google).getValue());
        assertEquals(googles.toString(), CodeFlow.expected(googles, other).getValue());
        assertEquals(ISSUER, CodeFlow.expected(URI.create(ISSUER), google).getValue());
        assertEquals(ISSUER, CodeFlow.expected(URI.create(ISSUER), other).getValue());
    }
}
