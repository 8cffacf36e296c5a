package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.console.frame.Link;
import io.culver.node.frame.task.AwaitTask;
import io.culver.standalone.http.ServedApi.Answer;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the console's pages and sends their forms, with the cookies of one person. */
final class Browser {
    private final ServedApi api;
    private final UnaryOperator<String> detour;
    private final Map<String, String> cookies = new HashMap<>();
    private int requests;

    Browser(ServedApi api) {
        this(api, UnaryOperator.identity());
    }

    /**
     * @param detour returns the path at which a redirect ends, if it leads to another site
     */
    Browser(ServedApi api, UnaryOperator<String> detour) {
        this.api = api;
        this.detour = detour;
    }

    static Browser of(ServedApi api, String user) {
        var it = new Browser(api);
        it.post("/login", "name", user, "password", ServedApi.PASSWORD);
        return it;
    }

    Browser copy() {
        var it = new Browser(api);
        it.cookies.putAll(cookies);
        return it;
    }

    Answer get(String path, Object... fields) {
        return send(api.request("", Link.to(path, fields)));
    }

    Answer post(String path, Object... fields) {
        return send(
                api.request("", Link.to(path, fields)).POST(HttpRequest.BodyPublishers.noBody()));
    }

    /** Follows redirects, and waits for the end of a task. */
    private Answer send(HttpRequest.Builder request) {
        HttpResponse<String> response =
                api.send(
                        request.header("Sec-Fetch-Site", "same-origin")
                                .header("X-Forwarded-For", "198.18.0." + ++requests % 200)
                                .header("Cookie", String.join("; ", cookies.values())),
                        HttpResponse.BodyHandlers.ofString());
        response.headers()
                .allValues("Set-Cookie")
                .forEach(it -> cookies.put(it.split("=", 2)[0], it.split(";", 2)[0]));
        if (response.body().contains("id=\"task-progress\"")) {
            String path = response.uri().getRawPath() + "?" + response.uri().getRawQuery();
            api.run(
                    new AwaitTask(
                            Long.parseLong(path.replaceFirst(".*task=(\\d+).*", "$1")),
                            Optional.empty()));
            return get(path);
        }
        return response.headers()
                .firstValue("Location")
                .map(it -> get(detour.apply(it)))
                .orElse(new Answer(response.statusCode(), response.body()));
    }

    boolean isLoggedIn() {
        return get("/preferences").body().contains("Log out");
    }

    /** The target of the first form whose text has these words. */
    static String form(Answer page, String words) {
        return Pattern.compile("(?s)<form[^>]* action=\"([^\"]*)\"(.*?)</form>")
                .matcher(page.body())
                .results()
                .filter(it -> text(it.group(2)).contains(words))
                .findFirst()
                .orElseThrow(() -> new AssertionError(words + " in " + text(page.body())))
                .group(1)
                .replace("&amp;", "&");
    }

    static String text(String markup) {
        return markup.replaceAll("<[^>]*>", "").replaceAll("\\s+", " ");
    }

    static void assertSays(Answer page, String... words) {
        String text = text(page.body());
        Stream.of(words).forEach(it -> assertTrue(text.contains(it), it + " in " + text));
    }

    /** The value of the check box whose label has these words. */
    static String box(Answer page, String words) {
        return Pattern.compile("(?s)name=\"ticked\" value=\"([^\"]*)\"(.*?)</label>")
                .matcher(page.body())
                .results()
                .filter(it -> text(it.group(2)).contains(words))
                .findFirst()
                .orElseThrow(() -> new AssertionError(words + " in " + text(page.body())))
                .group(1)
                .replace("&amp;", "&");
    }
}
