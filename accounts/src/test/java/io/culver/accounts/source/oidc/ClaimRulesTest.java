package io.culver.accounts.source.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.nimbusds.jwt.JWTClaimsSet;
import io.culver.accounts.source.oidc.OpenIdConfig.Client;
import io.culver.accounts.source.oidc.OpenIdConfig.Introspection;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.testkit.ManualClock;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Email addresses as login names. Some providers let users enter any address. */
class ClaimRulesTest {
    private static final String ISSUER = "https://login.example.org";

    private static ClaimRules rules(String groupsClaim) throws NoSuchAlgorithmException {
        var config =
                new OpenIdConfig(
                        URI.create(ISSUER),
                        SSLContext.getDefault(),
                        Set.of("culver"),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        "email",
                        groupsClaim,
                        Introspection.NEVER,
                        new Client("", Secret.of("")),
                        false,
                        false);
        return new ClaimRules(config, new ManualClock());
    }

    private static LoginName user(@Nullable Object isVerified) throws NoSuchAlgorithmException {
        return rules("")
                .check(
                        new JWTClaimsSet.Builder()
                                .issuer(ISSUER)
                                .audience("culver")
                                .claim("email", "ada@example.org")
                                .claim("email_verified", isVerified)
                                .build());
    }

    @Test
    void aClaimHasTheGroupsOfTheUser() throws NoSuchAlgorithmException {
        var claims = new JWTClaimsSet.Builder().claim("roles", List.of("Staff", "a b")).build();
        assertEquals(Optional.empty(), rules("").groups(claims));
        assertEquals(Optional.of(Set.of(new GroupName("staff"))), rules("roles").groups(claims));
        assertEquals(Optional.of(Set.of()), rules("groups").groups(claims));
    }

    @Test
    void anAddressMustBeVerified() throws NoSuchAlgorithmException {
        var ada = new LoginName("ada@example.org");
        assertEquals(ada, user(true));
        assertEquals(ada, user("true"));
        assertThrows(MailException.class, () -> user(false));
        assertThrows(MailException.class, () -> user(null));
    }
}
