package io.culver.standalone.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An OpenID provider that says what a test has set. It takes a client's secret only in the form.
 */
final class ScriptedProvider implements AutoCloseable {
    static final String SECRET = "sesame";

    /** The claims of its tokens. */
    volatile Map<String, Object> claims = Map.of();

    /** The responses that replace the usual ones, by path. */
    volatile Map<String, Reply> replies = Map.of();

    volatile String subjectType = "public";

    private final ECKey key = new ECKeyGenerator(Curve.P_256).generate();
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    record Reply(int status, Map<String, ?> json) {}

    ScriptedProvider() throws IOException, JOSEException {
        server.createContext("/", this::answer);
        server.start();
    }

    String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Where a browser arrives. Its user has a session here, and the code is the nonce. */
    String follow(String address) {
        return address.startsWith(issuer())
                ? "/login/sso/back?code=%s&state=%s"
                        .formatted(field(address, "nonce"), field(address, "state"))
                : address;
    }

    String token(String audience, String nonce) {
        long now = Clock.systemUTC().instant().getEpochSecond();
        Map<String, Object> all = new HashMap<>(Map.of("iss", issuer(), "sub", "1", "iat", now));
        all.putAll(Map.of("exp", now + 3600, "aud", audience, "nonce", nonce));
        all.putAll(claims);
        var token = new JWSObject(new JWSHeader(JWSAlgorithm.ES256), new Payload(all));
        try {
            token.sign(new ECDSASigner(key));
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
        return token.serialize();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            Reply reply = replies.getOrDefault(path, usual(path, form));
            byte[] body = ServedApi.JSON.writeValueAsBytes(reply.json);
            exchange.sendResponseHeaders(reply.status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Reply usual(String path, String form) {
        if (!form.isEmpty() && !field(form, "client_secret").equals(SECRET)) {
            return new Reply(401, Map.of("error", "invalid_client"));
        }
        Map<String, ?> json =
                switch (path) {
                    case "/keys" -> new JWKSet(key).toJSONObject();
                    case "/userinfo" -> Map.of("sub", "1");
                    case "/introspect" -> Map.of("active", true);
                    case "/token" -> tokens(field(form, "code"));
                    default -> metadata();
                };
        return new Reply(200, json);
    }

    private Map<String, ?> tokens(String nonce) {
        return Map.of(
                "access_token",
                "opaque",
                "token_type",
                "Bearer",
                "id_token",
                token("console", nonce));
    }

    private Map<String, ?> metadata() {
        return Map.of(
                "issuer",
                issuer(),
                "subject_types_supported",
                List.of(subjectType),
                "jwks_uri",
                issuer() + "/keys",
                "authorization_endpoint",
                issuer() + "/authorize",
                "token_endpoint",
                issuer() + "/token",
                "userinfo_endpoint",
                issuer() + "/userinfo",
                "introspection_endpoint",
                issuer() + "/introspect",
                "token_endpoint_auth_methods_supported",
                List.of("client_secret_post"),
                "introspection_endpoint_auth_methods_supported",
                List.of("client_secret_post"));
    }

    private static String field(String form, String name) {
        return form.replaceFirst("(?:.*[?&])?" + name + "=([^&]*).*", "$1");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
