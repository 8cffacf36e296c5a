package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.config.Settings;
import io.culver.testkit.net.ReservedPort;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each way to send a password slows guesses from loopback, which is trusted by default. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LocalGuessesTest {
    private static final String PASSWORD = "correct-horse-17";
    private static final String BOB = "bob@example.org";

    private final int metrics = ReservedPort.next();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private CulverServer server;

    enum Way {
        IMAP,
        POP3,
        SIEVE,
        MTA,
        JMAP,
        CONSOLE
    }

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        Map<String, Object> keys = new HashMap<>();
        for (String part : List.of("pop3", "sieve", "auth", "jmap", "http", "management")) {
            keys.put("culver." + part + ".enabled", true);
            keys.put("culver." + part + ".port", 0);
        }
        keys.put("culver.management.port", metrics);
        keys.put("culver.store", "memory");
        keys.put("culver.warm-up", false);
        keys.put("culver.data", data.toString());
        keys.put("culver.imap.port", 0);
        keys.put("culver.imap.insecure-plaintext-login", true);
        keys.put("culver.limits.login-delay", "1ms");
        server = CulverServer.start(Settings.of(keys));
        add(BOB);
    }

    @AfterAll
    void stop() {
        http.close();
        server.close();
    }

    private void add(String user) {
        server.administration().orElseThrow().addAccount(new LoginName(user), Secret.of(PASSWORD));
    }

    @ParameterizedTest
    @EnumSource
    void guessesEndAlthoughTheUserLogsInBetween(Way way) throws IOException, InterruptedException {
        String ada = way.name().toLowerCase(Locale.ROOT) + "@example.org";
        add(ada);
        String accepted = logIn(way, BOB, PASSWORD);
        long began = System.nanoTime();
        String failed = logIn(way, ada, "first");
        assertNotEquals(accepted, failed);

        int checked = 1;
        while (checked < 30 && logIn(way, ada, "guess" + checked).equals(failed)) {
            checked++;
            String result = logIn(way, ada, PASSWORD);
            assertTrue(checked >= 10 || result.equals(accepted), result);
        }

        long minutes = Duration.ofNanos(System.nanoTime() - began).toMinutes();
        assertTrue(checked >= 10 && checked <= 10 + minutes, "checked: " + checked);
        // Otherwise the right password would stand out among the rejected ones.
        boolean isAccepted = logIn(way, ada, PASSWORD).equals(accepted);
        assertTrue(!isAccepted || Duration.ofNanos(System.nanoTime() - began).toMinutes() > 0);
        assertEquals(accepted, logIn(way, BOB, PASSWORD));
    }

    @Test
    void anAlertSaysHowWebmailNamesItsClients(@TempDir Path folder)
            throws IOException, InterruptedException {
        Map<String, Double> before = Alerts.scrape(metrics);
        for (int i = 0; i < 9; i++) {
            assertTrue(logIn(Way.IMAP, "eve@example.org", "guess" + i).contains("NO"));
        }
        assertEquals(
                Set.of("CulverGuessingThroughWebmail"),
                new Alerts(folder).fired("warning", before, Alerts.scrape(metrics), false));
    }

    /** Returns the response, without what names the user. */
    private String logIn(Way way, String user, String password)
            throws IOException, InterruptedException {
        String plain = base64("\0" + user + "\0" + password);
        return switch (way) {
            case IMAP ->
                    send(
                            server.frontend().orElseThrow().address().orElseThrow(),
                            "a AUTHENTICATE PLAIN " + plain + "\r\n",
                            "a .*",
                            0);
            case POP3 ->
                    send(
                            server.pop3().orElseThrow().address(),
                            "AUTH PLAIN " + plain + "\r\n",
                            "[+-].*",
                            1);
            case SIEVE ->
                    send(
                            server.scripts().orElseThrow(),
                            "AUTHENTICATE \"PLAIN\" \"" + plain + "\"\r\n",
                            "(OK|NO|BYE).*",
                            1);
            case MTA ->
                    send(
                                    server.auth().orElseThrow(),
                                    "VERSION\t1\t2\nAUTH\t1\tPLAIN\trip=127.0.0.1\tresp="
                                            + plain
                                            + "\n",
                                    "(OK|FAIL).*",
                                    0)
                            .replace(user, "");
            case JMAP ->
                    status(
                            request(server.jmap(), "/.well-known/jmap")
                                    .header(
                                            "Authorization",
                                            "Basic " + base64(user + ":" + password)));
            case CONSOLE ->
                    status(
                            request(server.http(), "/login")
                                    .header("Sec-Fetch-Site", "same-origin")
                                    .header("Content-Type", "application/x-www-form-urlencoded")
                                    .POST(
                                            BodyPublishers.ofString(
                                                    "name=" + user + "&password=" + password)));
        };
    }

    /** Returns the first line that matches, after those of the greeting. */
    private static String send(
            InetSocketAddress address, String request, String response, int ofGreeting)
            throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), address.getPort());
                var in =
                        new BufferedReader(
                                new InputStreamReader(
                                        socket.getInputStream(), StandardCharsets.UTF_8))) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return in.lines()
                    .filter(it -> it.matches(response))
                    .skip(ofGreeting)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static HttpRequest.Builder request(Optional<InetSocketAddress> address, String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + address.orElseThrow().getPort() + path));
    }

    private String status(HttpRequest.Builder request) throws IOException, InterruptedException {
        return String.valueOf(http.send(request.build(), BodyHandlers.discarding()).statusCode());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
