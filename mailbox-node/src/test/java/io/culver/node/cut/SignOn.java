package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.oidc.CodeFlow;
import io.culver.accounts.source.oidc.OpenIdConfig;
import io.culver.accounts.source.oidc.OpenIdProvider;
import io.culver.model.Secret;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.NettyWrapper;
import no.nav.security.mock.oauth2.token.DefaultOAuth2TokenCallback;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;
import okhttp3.HttpUrl;
import tools.jackson.databind.JsonNode;

/**
 * An OpenID provider that takes each browser for Bob. It runs from its first use to the end of the
 * tests.
 */
final class SignOn {
    private static final String CLIENT = "console";
    static final IdentitySources SOURCES = assertDoesNotThrow(SignOn::start);

    private SignOn() {}

    private static IdentitySources start() throws GeneralSecurityException, IOException {
        var bob = new DefaultOAuth2TokenCallback("company", World.BOB.value());
        var server =
                new MockOAuth2Server(
                        new OAuth2Config(
                                false,
                                null,
                                null,
                                false,
                                new OAuth2TokenProvider(),
                                Set.of(bob),
                                new NettyWrapper()));
        server.start(InetAddress.getLoopbackAddress(), 0);
        // The first requests take longer than a login waits.
        server.wellKnownUrl("company").url().openStream().close();
        server.jwksUrl("company").url().openStream().close();
        Secret secret = Secret.of("secret");
        var config =
                new OpenIdConfig(
                        server.issuerUrl("company").uri(),
                        SSLContext.getDefault(),
                        Set.of(CLIENT),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        "sub",
                        "",
                        OpenIdConfig.Introspection.NEVER,
                        new OpenIdConfig.Client(CLIENT, secret),
                        true,
                        false,
                        true);
        var clock = new ManualClock();
        CodeFlow flow =
                new OpenIdProvider(config, clock)
                        .codeFlow(
                                new CodeFlow.Registration(
                                        CLIENT,
                                        secret,
                                        List.of(),
                                        URI.create("http://127.0.0.1/back"),
                                        true),
                                clock);
        return new IdentitySources(
                Map.of(CodeFlow.METHOD, flow), IdentitySources.NONE.passwords(), Optional.empty());
    }

    /** As a browser does it. A code works once, so a repetition begins anew. */
    static void logIn(World world, CutNode node) {
        JsonNode begun = World.parse(world.run(node, "nobody: console sso-begin"));
        HttpUrl back = assertDoesNotThrow(() -> redirection(begun.path("address").asString()));
        world.run(
                node,
                "nobody: console sso-end {code:'%s', state:'%s', verifier:'%s'}"
                        .formatted(
                                back.queryParameter("code"),
                                back.queryParameter("state"),
                                begun.path("verifier").asString()));
    }

    private static HttpUrl redirection(String address) throws IOException {
        var request = (HttpURLConnection) URI.create(address).toURL().openConnection();
        request.setInstanceFollowRedirects(false);
        try {
            return HttpUrl.get(request.getHeaderField("Location"));
        } finally {
            request.disconnect();
        }
    }
}
