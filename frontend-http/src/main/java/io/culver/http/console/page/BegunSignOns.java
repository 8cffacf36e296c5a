package io.culver.http.console.page;

import io.culver.http.console.frame.Cookie;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.node.frame.access.EndSingleSignOn;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The logins that a browser's tabs have begun at the provider, the latest first. That one has a
 * cookie of its own.
 */
record BegunSignOns(List<Begun> all) {
    /** Browsers drop a cookie of more than 4,096 octets. RFC 6265 §6.1 */
    private static final int EARLIER_OCTETS = 3_000;

    private static final int MOST = 8;

    private static final Pattern FORM =
            Pattern.compile(
                    "([\\w-]{43})\\.(true|false)\\.((?:[\\w-]{4}){0,700}(?:[\\w-]{2,3})?)(\\.again)?");

    /**
     * One login.
     *
     * @param next the page that the user wants
     * @param isRepeated whether it follows one whose authentication was too old
     */
    record Begun(String verifier, boolean isAnew, String next, boolean isRepeated) {
        private static Begun from(Matcher text) {
            String next =
                    new String(
                            Base64.getUrlDecoder().decode(text.group(3)),
                            StandardCharsets.US_ASCII);
            return new Begun(
                    text.group(1),
                    Boolean.parseBoolean(text.group(2)),
                    LoginPage.next(Optional.of(next)),
                    text.group(4) != null);
        }

        private String text() {
            String page =
                    Base64.getUrlEncoder()
                            .withoutPadding()
                            .encodeToString(next.getBytes(StandardCharsets.US_ASCII));
            return verifier + "." + isAnew + "." + page + (isRepeated ? ".again" : "");
        }
    }

    static BegunSignOns in(Request request) {
        String texts =
                Cookie.SIGN_ON.in(request).orElse("")
                        + "~"
                        + Cookie.EARLIER_SIGN_ONS.in(request).orElse("");
        return new BegunSignOns(
                Stream.of(texts.split("~", -1))
                        .map(FORM::matcher)
                        .filter(Matcher::matches)
                        .limit(MOST)
                        .map(Begun::from)
                        .toList());
    }

    Optional<Begun> withState(String state) {
        return all.stream()
                .filter(it -> EndSingleSignOn.isStateOf(it.verifier(), state))
                .findFirst();
    }

    BegunSignOns plus(Begun latest) {
        return new BegunSignOns(
                Stream.concat(Stream.of(latest), all.stream()).limit(MOST).toList());
    }

    BegunSignOns minus(Begun ended) {
        return new BegunSignOns(all.stream().filter(it -> !it.equals(ended)).toList());
    }

    Response keep(Request request, Response response) {
        var earlier = new StringJoiner("~");
        for (String text : all.stream().skip(1).map(Begun::text).toList()) {
            if (earlier.length() + text.length() < EARLIER_OCTETS) {
                earlier.add(text);
            }
        }
        return Cookie.SIGN_ON.set(
                all.isEmpty() ? "" : all.getFirst().text(),
                request,
                Cookie.EARLIER_SIGN_ONS.set(earlier.toString(), request, response));
    }
}
