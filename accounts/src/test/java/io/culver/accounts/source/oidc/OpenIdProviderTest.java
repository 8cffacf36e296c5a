package io.culver.accounts.source.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.culver.accounts.source.ExternalUser;
import io.culver.accounts.source.oidc.OpenIdConfig.Client;
import io.culver.accounts.source.oidc.OpenIdConfig.Introspection;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.testkit.ManualClock;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tokens of a provider that speaks OpenID Connect, good and bad. */
@Tag("slow")
class OpenIdProviderTest {
    private static final Map<String, Object> ADA = Map.of("username", "Ada@example.org");
    private static final ExternalUser USER =
            new ExternalUser(new LoginName("ada@example.org"), false);

    private final ManualClock clock = new ManualClock();
    private final TestProvider provider = new TestProvider(clock);
    private OpenIdProvider tokens =
            accept(Set.of(), Set.of(), Set.of(), Introspection.NEVER, false);

    private OpenIdProvider accept(
            Set<String> scopes,
            Set<String> contexts,
            Set<String> methods,
            Introspection introspection,
            boolean endsSessions) {
        try {
            return new OpenIdProvider(
                    new OpenIdConfig(
                            provider.issuer(),
                            SSLContext.getDefault(),
                            Set.of("culver", "mail"),
                            scopes,
                            contexts,
                            methods,
                            "username",
                            "",
                            introspection,
                            new Client("culver", Secret.of("s: %")),
                            false,
                            endsSessions,
                            false),
                    clock);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void stop() {
        tokens.close();
        provider.close();
    }

    private void assertRefused(String reason, Secret token) {
        assertFails(MailError.AUTHENTICATION_FAILED, reason, token);
    }

    private void assertFails(MailError error, String reason, Secret token) {
        var refusal = assertThrows(MailException.class, () -> tokens.verify(token));
        assertEquals(reason, refusal.getMessage());
        assertEquals(error, refusal.error());
    }

    @Test
    void acceptsATokenForThisServiceWhileItIsValid() {
        Secret token = provider.token(ADA);
        assertEquals(USER, tokens.verify(token));
        clock.advance(Duration.ofMinutes(59));
        assertEquals(USER, tokens.verify(token));

        clock.advance(Duration.ofMinutes(3)); // clocks may differ by a minute
        assertRefused("Expired JWT", token);
    }

    @Test
    void endsTheSessionWithTheTokenIfConfigured() {
        tokens.close();
        tokens = accept(Set.of(), Set.of(), Set.of(), Introspection.NEVER, true);
        Instant end = clock.instant().plus(Duration.ofHours(1));

        assertEquals(
                new ExternalUser(USER.login(), false, Optional.of(end), Optional.empty()),
                tokens.verify(provider.token(ADA)));
    }

    @Test
    void refusesTokensForOthersAndWithoutAUser() {
        assertRefused("JWT aud claim rejected", provider.token("shop", ADA, 60));
        assertRefused("The token has no claim username", provider.token(Map.of()));
        assertRefused(
                "The claim username of the token is not a login name",
                provider.token(Map.of("username", "a d a")));
        assertRefused("The token is not a JWT, or is encrypted", Secret.of("4f1d"));
        assertRefused("The token is too long", Secret.of("x".repeat(25_000)));
    }

    /** With an HMAC, anybody could sign tokens with the provider's public key. */
    @Test
    void refusesOtherAlgorithms() throws JOSEException, ParseException {
        JWTClaimsSet claims = SignedJWT.parse(text(provider.token(ADA))).getJWTClaimsSet();
        assertRefused(
                "Unsecured (plain) JWTs are rejected, extend class to handle",
                Secret.of(new PlainJWT(claims).serialize()));

        var signed =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.HS256)
                                .keyID(provider.key().getKeyID())
                                .build(),
                        claims);
        signed.sign(new MACSigner(provider.key().toRSAPublicKey().getEncoded()));
        assertRefused(
                "Signed JWT rejected: Another algorithm expected, or no matching key(s) found",
                Secret.of(signed.serialize()));

        String[] parts = text(provider.token(ADA)).split("\\.", -1);
        String other = text(provider.token(Map.of("username", "grace"))).split("\\.", -1)[1];
        assertRefused(
                "Signed JWT rejected: Invalid signature",
                Secret.of(parts[0] + "." + other + "." + parts[2]));
    }

    private static String text(Secret token) {
        return new String(token.reveal(), StandardCharsets.US_ASCII);
    }

    @Test
    void requiresScopesAndTheSecondFactor() {
        tokens.close();
        tokens =
                accept(
                        Set.of("imap"),
                        Set.of("gold"),
                        Set.of("mfa", "hwk"),
                        Introspection.NEVER,
                        false);

        assertRefused(
                "The token lacks a required scope", with("scope", "openid pop", "gold", "mfa"));
        assertRefused(
                "The token has none of the required values of acr",
                with("scope", "openid imap", "silver", "mfa"));
        assertRefused(
                "The token has none of the required values of amr",
                with("scope", "openid imap", "gold", "pwd"));
        assertEquals(USER, tokens.verify(with("scope", "openid imap", "gold", "mfa")));
        assertEquals(USER, tokens.verify(with("scp", "imap", "gold", "hwk")));
    }

    private Secret with(String scopeClaim, String scopes, String context, String method) {
        return provider.token(
                Map.of(
                        "username",
                        "ada@example.org",
                        scopeClaim,
                        scopes,
                        "acr",
                        context,
                        "amr",
                        List.of("pwd", method)));
    }

    @Test
    void introspectsOpaqueTokens() {
        tokens.close();
        tokens = accept(Set.of(), Set.of(), Set.of(), Introspection.OPAQUE, false);

        assertEquals(
                new ExternalUser(new LoginName("ada"), false), tokens.verify(TestProvider.OPAQUE));
        assertRefused("The token is expired, revoked or unknown", Secret.of("4f1d"));
    }

    @Test
    void introspectsEncryptedTokens() {
        assertRefused("The token is not a JWT, or is encrypted", TestProvider.ENCRYPTED);
        tokens.close();
        tokens = accept(Set.of(), Set.of(), Set.of(), Introspection.OPAQUE, false);

        assertEquals(
                new ExternalUser(new LoginName("ada"), false),
                tokens.verify(TestProvider.ENCRYPTED));
    }

    @Test
    void refusesARevokedTokenIfAllAreIntrospected() {
        tokens.close();
        tokens = accept(Set.of(), Set.of(), Set.of(), Introspection.ALWAYS, false);
        Secret token = provider.token(ADA);
        assertEquals(USER, tokens.verify(token));

        provider.revoke(token);
        assertRefused("The token is expired, revoked or unknown", token);
    }

    @Test
    void readsNewKeysAtALimitedRate() {
        assertEquals(USER, tokens.verify(provider.token(ADA)));
        provider.changeKey();
        Secret token = provider.token(ADA);
        assertRefused(
                "Signed JWT rejected: Another algorithm expected, or no matching key(s) found",
                token);

        clock.advance(Duration.ofSeconds(10));
        assertEquals(USER, tokens.verify(token));
    }

    @Test
    void keepsKnownKeysWhileTheProviderIsAway() {
        Secret known = provider.token(ADA);
        assertEquals(USER, tokens.verify(known));
        provider.changeKey();
        Secret unknown = provider.token(ADA);
        provider.close();

        clock.advance(Duration.ofMinutes(20));
        assertFails(MailError.UNAVAILABLE, "The identity provider is unavailable", unknown);
        assertEquals(USER, tokens.verify(known));
        assertFails(MailError.UNAVAILABLE, "The identity provider is unavailable", unknown);
    }
}
