package io.culver.imap.extension.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.imap.protocol.Exchange;
import io.culver.imap.protocol.Gs2Header;
import io.culver.imap.protocol.SessionlessMechanism;
import java.net.URI;

/** OAUTHBEARER. RFC 7628 */
public final class OauthBearer implements SessionlessMechanism {

    private final String error;

    /**
     * @param issuer where clients find out how to get a token
     */
    public OauthBearer(URI issuer) {
        this.error =
                "{\"status\":\"invalid_token\",\"openid-configuration\":\""
                        + issuer.toASCIIString().replaceFirst("/$", "")
                        + "/.well-known/openid-configuration\"}";
    }

    @Override
    public String name() {
        return "OAUTHBEARER";
    }

    /** {@code client-resp = (gs2-header kvsep *kvpair kvsep) / kvsep} RFC 7628 §3.1 */
    @Override
    public Exchange begin() {
        return response -> {
            String message = new String(response, UTF_8);
            return Gs2Header.of(message)
                    .map(header -> TokenClaim.of(header.actingFor(), message, error))
                    .orElseGet(() -> TokenClaim.of("", "", error));
        };
    }
}
