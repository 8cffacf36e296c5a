package io.culver.http.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.console.frame.Cookie;
import io.culver.http.console.frame.Route;
import io.culver.http.console.page.Pages;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.node.frame.grpc.OperationsClient;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the console decides by itself: no mailbox node answers here. */
class ConsoleTest {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final Map<String, String> OWN_FORM =
            Map.of("sec-fetch-site", "same-origin", "content-type", FORM);

    private final ManagedChannel nobody =
            InProcessChannelBuilder.forName("no mailbox node").build();
    private final Console console =
            new Console(
                    (request, token) -> OperationsClient.of(_ -> nobody, token, request.client()),
                    Clock.systemUTC());

    @AfterEach
    void close() {
        nobody.shutdownNow();
    }

    private static Request request(
            String method,
            String target,
            Map<String, String> headers,
            String body,
            boolean isSecure) {
        String[] parts = (target + "?").split("\\?", -1);
        return new Request(
                method,
                parts[0],
                Request.fields(parts[1]),
                headers,
                new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8)),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
                isSecure);
    }

    private Response get(String target, Map<String, String> headers) {
        return console.answer(request("GET", target, headers, "", true));
    }

    private Response post(String target, Map<String, String> headers, String body) {
        return console.answer(request("POST", target, headers, body, true));
    }

    private static List<String> header(Response response, String name) {
        return response.headers().stream()
                .filter(it -> it.getKey().equals(name))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static String page(Response response) {
        return new String(
                ((Response.Whole) response.body()).octets().toArray(), StandardCharsets.UTF_8);
    }

    @Test
    void noChangeIsTakenFromAnotherOrigin() {
        List<Map<String, String>> others =
                List.of(
                        Map.of("sec-fetch-site", "cross-site"),
                        Map.of("sec-fetch-site", "none", "sec-fetch-dest", "document"),
                        Map.of(
                                "sec-fetch-site",
                                "same-site",
                                "host",
                                "mail.example",
                                "origin",
                                "https://mail.example"),
                        Map.of("host", "mail.example", "origin", "https://mail.example:8443"),
                        Map.of("host", "mail.example", "origin", "http://mail.example"),
                        Map.of("host", "mail.example", "origin", "null"),
                        Map.of("host", "mail.example"));
        for (Route route : Pages.ALL.stream().filter(it -> it.method().equals("POST")).toList()) {
            for (Map<String, String> headers : others) {
                assertEquals(403, post(route.path(), headers, "").status(), route.path() + headers);
            }
        }
        assertEquals(
                303,
                post(
                                "/preferences",
                                Map.of("host", "mail.example", "origin", "https://mail.example"),
                                "")
                        .status());
    }

    @Test
    void otherSitesCanLinkButNotEmbed() {
        assertEquals(
                200,
                get("/login", Map.of("sec-fetch-site", "cross-site", "sec-fetch-dest", "document"))
                        .status());
        assertEquals(
                403,
                get("/login", Map.of("sec-fetch-site", "same-site", "sec-fetch-dest", "image"))
                        .status());
        Response page = get("/login", Map.of());
        assertTrue(
                header(page, "Content-Security-Policy")
                        .getFirst()
                        .contains("frame-ancestors 'none'"));
        assertEquals(List.of("no-store"), header(page, "Cache-Control"));
    }

    @Test
    void onlyLoginAndPreferencesAreOpen() {
        for (Route route : Pages.ALL) {
            if (!route.path().matches("/(login.*|logout|preferences)")) {
                Response response =
                        console.answer(request(route.method(), route.path(), OWN_FORM, "", true));
                assertTrue(
                        header(response, "Location").getFirst().startsWith("/login"), route.path());
            }
        }
        assertEquals(
                List.of("/login?next=%2Ftimeline%3Faccount%3Dada%2540example.org"),
                header(get("/timeline?account=ada@example.org", Map.of()), "Location"));
    }

    @Test
    void theLoginCookieIsTheHostsAlone() {
        Response empty = Response.seeOther("/");
        assertEquals(
                List.of("__Host-culver-login=x; Path=/; HttpOnly; SameSite=Strict; Secure"),
                header(
                        Cookie.LOGIN.set("x", request("POST", "/", Map.of(), "", true), empty),
                        "Set-Cookie"));
        assertEquals(
                List.of("culver-login=x; Path=/; HttpOnly; SameSite=Strict"),
                header(
                        Cookie.LOGIN.set("x", request("POST", "/", Map.of(), "", false), empty),
                        "Set-Cookie"));
        assertEquals(303, get("/timeline", Map.of("cookie", "culver-login=x")).status());
    }

    @Test
    void cookiesTakeOnlyKnownPreferences() {
        Response saved =
                post(
                        "/preferences",
                        OWN_FORM,
                        "language=x%0D%0Ay&theme=dark%3B+Domain%3Dexample&zone=Mars");
        assertEquals(
                3, header(saved, "Set-Cookie").stream().filter(it -> it.contains("=; ")).count());
    }

    @Test
    void saysThatTheServerIsAway() {
        Response response =
                get(
                        "/timeline",
                        Map.of("cookie", "__Host-culver-login=x", "accept-language", "de"));
        assertEquals(503, response.status());
        assertTrue(page(response).contains("nicht erreichbar"), page(response));
    }

    @Test
    void neverSendsAPasswordBack() {
        String page = page(post("/login", OWN_FORM, "name=two+words&password=opensesame"));
        assertTrue(page.contains("value=\"two words\""), page);
        assertFalse(page.contains("opensesame"));
    }

    @Test
    void refusesMalformedAndHugeForms() {
        assertEquals(400, post("/login", OWN_FORM, "name=%").status());
        assertEquals(413, post("/login", OWN_FORM, "name=" + "a".repeat(128 * 1024)).status());
        assertEquals(404, get("/assets/../text/en.properties", Map.of()).status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void noTextReplacesAnother(String language) throws IOException {
        Path file =
                Path.of("src/main/resources/io/culver/http/console/text", language + ".properties");
        Set<String> keys = new HashSet<>();
        for (String line : Files.readAllLines(file)) {
            int end = line.indexOf(" = ");
            assertTrue(end < 0 || keys.add(line.substring(0, end)), line);
        }
    }
}
