package io.culver.http.console;

import io.culver.http.web.Request;
import io.culver.http.web.Response;
import java.util.Optional;

/** Keeps the pages of other origins from using a browser's login. */
final class OtherSites {
    /** Bootstrap's stylesheet has the pictures of check boxes and lists as data. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; form-action 'self'; base-uri 'none';"
                    + " frame-ancestors 'none'";

    private OtherSites() {}

    /**
     * Other origins may only link to a page. Browsers without Fetch Metadata must name their origin
     * for changes. RFC 6454 §7
     */
    static boolean isAllowed(Request request) {
        boolean isRead = request.method().equals("GET");
        Optional<String> site = request.header("sec-fetch-site");
        if (site.isPresent()) {
            return site.get().equals("same-origin")
                    || (isRead && request.header("sec-fetch-dest").equals(Optional.of("document")));
        }
        String scheme = request.isSecure() ? "https://" : "http://";
        return isRead
                || request.header("host")
                        .flatMap(host -> request.header("origin").filter((scheme + host)::equals))
                        .isPresent();
    }

    static Response protect(Response response) {
        return response.with("Content-Security-Policy", POLICY)
                .with("X-Content-Type-Options", "nosniff")
                .with("Referrer-Policy", "same-origin")
                .with("Cross-Origin-Opener-Policy", "same-origin")
                .with("Cross-Origin-Resource-Policy", "same-origin");
    }
}
