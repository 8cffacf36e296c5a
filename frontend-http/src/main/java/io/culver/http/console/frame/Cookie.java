package io.culver.http.console.frame;

import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.node.frame.api.TextForms;
import java.time.Duration;
import java.util.Optional;

/**
 * The console's cookies. With TLS their names begin with {@code __Host-}, so that no other host of
 * the site can set them. RFC 6265 §4.1
 */
public enum Cookie {
    /** The token of the login. It ends with the browser. */
    LOGIN,
    /** The number of a preview, and the key of its file, which addresses must not show. */
    UPLOAD,
    /** A login at the OpenID provider that has begun. It must come back from that site. */
    SIGN_ON,
    /** The same of other tabs. */
    EARLIER_SIGN_ONS,
    /** Set if the last login in this browser had a one-time code. */
    CODE,
    LANGUAGE,
    THEME,
    ZONE,
    /** Set by the script. */
    BROWSER_ZONE;

    private static final Duration PREFERENCE_LIFE = Duration.ofDays(365);

    public String nameFor(Request request) {
        return (request.isSecure() ? "__Host-culver-" : "culver-") + TextForms.format(this);
    }

    public Optional<String> in(Request request) {
        return request.cookie(nameFor(request)).filter(it -> !it.isEmpty());
    }

    /** An empty value deletes the cookie. */
    public Response set(String value, Request request, Response response) {
        String life =
                value.isEmpty()
                        ? "; Max-Age=0"
                        : this == LOGIN || this == UPLOAD || isOfSignOn()
                                ? ""
                                : "; Max-Age=" + PREFERENCE_LIFE.toSeconds();
        return response.with(
                "Set-Cookie",
                nameFor(request)
                        + "="
                        + value
                        + "; Path=/; HttpOnly; SameSite="
                        + (isOfSignOn() ? "Lax" : "Strict")
                        + (request.isSecure() ? "; Secure" : "")
                        + life);
    }

    private boolean isOfSignOn() {
        return this == SIGN_ON || this == EARLIER_SIGN_ONS;
    }
}
