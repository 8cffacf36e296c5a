package io.culver.accounts.source.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.proc.SecurityContext;
import io.culver.model.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.NettyWrapper;
import no.nav.security.mock.oauth2.http.OAuth2HttpRequest;
import no.nav.security.mock.oauth2.http.OAuth2HttpResponse;
import no.nav.security.mock.oauth2.http.Route;
import no.nav.security.mock.oauth2.token.KeyProvider;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;

/** An OpenID provider on this machine, which issues any token that a test requests. */
final class TestProvider implements AutoCloseable {
    /** The only token that is not a JWT. */
    static final Secret OPAQUE = Secret.of("4f1d-9c02-opaque");

    /** A JWT that is encrypted with a key of the provider. RFC 7516 §7.1 */
    static final Secret ENCRYPTED =
            Secret.of("eyJhbGciOiJkaXIiLCJlbmMiOiJBMTI4R0NNIn0..AAAA.4f1d-9c02-opaque.AAAA");

    private static final String ISSUER = "company";

    private final Keys keys = new Keys();
    private final Introspection introspection = new Introspection();
    private final MockOAuth2Server server;

    /** Starts the provider. Its tokens have the time of this clock. */
    TestProvider(Clock clock) {
        var config =
                new OAuth2Config(
                        false,
                        null,
                        null,
                        false,
                        new OAuth2TokenProvider(keys, clock::instant),
                        Set.of(),
                        new NettyWrapper());
        server = new MockOAuth2Server(config, introspection);
        server.start();
        // The first request takes seconds on a busy machine, and logins do not wait that long.
        for (HttpUrl url : List.of(server.wellKnownUrl(ISSUER), server.jwksUrl(ISSUER))) {
            try (InputStream in = url.url().openStream()) {
                var _ = in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    URI issuer() {
        return server.issuerUrl(ISSUER).uri();
    }

    /** A token for the audience {@code culver}, valid for an hour. */
    Secret token(Map<String, Object> claims) {
        return token("culver", claims, 3600);
    }

    Secret token(String audience, Map<String, Object> claims, int seconds) {
        return Secret.of(
                server.issueToken(ISSUER, "subject", audience, claims, seconds).serialize());
    }

    /** The published key, with its private half. */
    RSAKey key() {
        return keys.key;
    }

    /** Signs with another key from now on, and publishes only that. */
    void changeKey() {
        keys.key = Keys.SECOND;
    }

    void revoke(Secret token) {
        introspection.revoked = text(token);
    }

    private static String text(Secret token) {
        return new String(token.reveal(), StandardCharsets.US_ASCII);
    }

    @Override
    public void close() {
        server.shutdown();
    }

    /** Introspects opaque and revoked tokens; the server itself introspects the others. */
    private static final class Introspection implements Route {
        private volatile String revoked = "none";

        @Override
        public boolean match(OAuth2HttpRequest request) {
            String body = String.valueOf(request.getBody());
            return request.getUrl().encodedPath().endsWith("/introspect")
                    && (body.contains(text(OPAQUE)) || body.contains(revoked));
        }

        @Override
        public OAuth2HttpResponse invoke(OAuth2HttpRequest request) {
            boolean isActive = !String.valueOf(request.getBody()).contains(revoked);
            String body =
                    "{\"active\": %s, \"aud\": \"culver\", \"username\": \"ada\"}"
                            .formatted(isActive);
            return new OAuth2HttpResponse(Headers.of(), 200, body, null);
        }
    }

    private static final class Keys extends KeyProvider {
        private static final RSAKey FIRST = create();
        private static final RSAKey SECOND = create();

        private volatile RSAKey key = FIRST;

        Keys() {
            super(List.of());
        }

        private static RSAKey create() {
            try {
                return new RSAKeyGenerator(2048).keyIDFromThumbprint(true).generate();
            } catch (JOSEException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public JWK signingKey(String keyId) {
            return key;
        }

        @Override
        public List<JWK> get(@Nullable JWKSelector selector, @Nullable SecurityContext context) {
            return List.of(key);
        }
    }
}
