package io.culver.jmap;

import io.culver.http.web.Response;
import io.culver.jmap.core.Ijson;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Names the provider from which a program gets its access token. RFC 9728
 *
 * @param scopes that a token needs
 */
public record OauthDiscovery(URI issuer, List<String> scopes) {
    private static final String PATH = "/.well-known/oauth-protected-resource";

    public OauthDiscovery {
        scopes = List.copyOf(scopes);
    }

    static boolean isAt(String path) {
        return (path + "/").startsWith(PATH + "/");
    }

    /** Clients compare the resource with the address that they have called. RFC 9728 §3.3 */
    Response metadata(String url, String path) {
        ObjectNode json =
                Ijson.object().put("resource", origin(url) + path.substring(PATH.length()));
        json.putArray("authorization_servers").add(issuer.toString());
        json.putArray("bearer_methods_supported").add("header");
        if (!scopes.isEmpty()) {
            json.set("scopes_supported", Ijson.texts(scopes));
        }
        return Response.of(200, "application/json", Ijson.write(json));
    }

    /** The parameter of a challenge; absent if the address cannot be quoted. RFC 9728 §5.1 */
    static Optional<String> parameter(String url, String path) {
        String origin = origin(url);
        return Optional.of(origin + PATH + url.substring(origin.length()) + path)
                .filter(it -> it.matches("[!-~&&[^\"\\\\]]+"))
                .map(it -> ", resource_metadata=\"" + it + "\"");
    }

    private static String origin(String url) {
        return url.replaceFirst("(//[^/]+).*", "$1");
    }
}
