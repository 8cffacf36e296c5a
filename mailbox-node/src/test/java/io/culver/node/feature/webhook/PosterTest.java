package io.culver.node.feature.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.node.feature.webhook.feed.EventCaller.Refusal;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.testkit.ManualClock;
import io.culver.testkit.net.WebhookServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Receivers that are slow, away and wrong. All are on loopback. */
class PosterTest {
    private static final SignedCall CALL = new SignedCall(Map.of(), "{}");

    private final ManualClock clock = new ManualClock();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final WebhookServer server = new WebhookServer((_, _) -> 200);

    @AfterEach
    void stop() {
        server.close();
        threads.shutdownNow();
    }

    private Poster poster(OutsideAddresses outside, Duration timeout)
            throws GeneralSecurityException {
        return new Poster(
                new AllowedHosts(outside, false), SSLContext.getDefault(), threads, clock, timeout);
    }

    private Optional<Refusal> post(WebhookServer.Handler handler) throws Exception {
        server.start().answer(handler);
        try (Poster poster = poster(EventNode.LOOPBACK, Duration.ofMinutes(1))) {
            return poster.post(
                    server.address(), CALL.headers(), CALL.body().getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void connectsToLoopbackOnlyBySettingHoweverItIsWritten() throws Exception {
        int port = server.start().address().getPort();
        try (Poster poster = poster(new OutsideAddresses(List.of()), Duration.ofMinutes(1))) {
            for (String host :
                    List.of("127.0.0.1", "localhost", "2130706433", "[::ffff:127.0.0.1]")) {
                String reason =
                        poster.post(
                                        URI.create("http://" + host + ":" + port),
                                        CALL.headers(),
                                        CALL.body().getBytes(StandardCharsets.UTF_8))
                                .orElseThrow()
                                .reason();
                assertTrue(reason.contains("private network"), host + ": " + reason);
            }
        }
        assertEquals(0, server.calls());
    }

    /** The address is only checked; no connection is made. RFC 5737 */
    @Test
    void theInternetNeedsTls() throws Exception {
        assertEquals(1, new AllowedHosts(EventNode.LOOPBACK, true).resolve("192.0.2.1").size());
        assertThrows(
                MailException.class,
                () -> new AllowedHosts(EventNode.LOOPBACK, false).resolve("192.0.2.1"));
    }

    @Test
    void keepsItsConnection() throws Exception {
        Set<InetSocketAddress> clients = ConcurrentHashMap.newKeySet();
        server.start()
                .answer((_, exchange) -> {
                    clients.add(exchange.getRemoteAddress());
                    return 200;
                });

        try (Poster poster = poster(EventNode.LOOPBACK, Duration.ofMinutes(1))) {
            assertEquals(
                    Optional.empty(),
                    poster.post(
                            server.address(),
                            CALL.headers(),
                            CALL.body().getBytes(StandardCharsets.UTF_8)));
            assertEquals(
                    Optional.empty(),
                    poster.post(
                            server.address(),
                            CALL.headers(),
                            CALL.body().getBytes(StandardCharsets.UTF_8)));
        }

        assertEquals(1, clients.size());
    }

    @Test
    void followsNoRedirect() throws Exception {
        Optional<Refusal> refusal =
                post((_, exchange) -> {
                    exchange.getResponseHeaders().set("Location", "/elsewhere");
                    return 307;
                });

        assertEquals("status 307; redirects are not followed", refusal.orElseThrow().reason());
        assertEquals(1, server.calls());
    }

    @Test
    void readsRetryAfter() throws Exception {
        for (String value : List.of("120", "Thu, 01 Jan 2026 00:02:00 GMT", "soon")) {
            Optional<Refusal> refusal =
                    post((_, exchange) -> {
                        exchange.getResponseHeaders().set("Retry-After", value);
                        return 429;
                    });
            assertEquals(
                    Refusal.ofStatus(429, Duration.ofMinutes(value.equals("soon") ? 0 : 2)),
                    refusal.orElseThrow());
        }
    }

    @Test
    void readsLittleOfAnEndlessResponse() throws Exception {
        var ended = new CountDownLatch(1);

        Optional<Refusal> refusal =
                post((_, exchange) -> {
                    exchange.sendResponseHeaders(200, 0);
                    try {
                        while (true) {
                            exchange.getResponseBody().write(new byte[Poster.RESPONSE_OCTETS]);
                        }
                    } finally {
                        ended.countDown();
                    }
                });

        assertEquals(Optional.empty(), refusal);
        ended.await();
    }

    @Test
    void refusesTooManyHeaders() throws Exception {
        Optional<Refusal> refusal =
                post((_, exchange) -> {
                    exchange.getResponseHeaders()
                            .put("X", Collections.nCopies(Poster.RESPONSE_HEADERS, "x"));
                    return 200;
                });

        assertTrue(
                refusal.orElseThrow().reason().startsWith("no valid response"), refusal::toString);
    }

    @Test
    void givesUpOnAReceiverThatHangsOrIsAway() throws Exception {
        server.start()
                .answer((_, _) -> {
                    new CountDownLatch(1).await();
                    return 200;
                });
        try (Poster poster = poster(EventNode.LOOPBACK, Duration.ofMillis(300))) {
            assertEquals(
                    "no response within 300 ms",
                    poster.post(
                                    server.address(),
                                    CALL.headers(),
                                    CALL.body().getBytes(StandardCharsets.UTF_8))
                            .orElseThrow()
                            .reason());
        }
        server.kill();
        try (Poster poster = poster(EventNode.LOOPBACK, Duration.ofMinutes(1))) {
            assertEquals(
                    "no connection",
                    poster.post(
                                    server.address(),
                                    CALL.headers(),
                                    CALL.body().getBytes(StandardCharsets.UTF_8))
                            .orElseThrow()
                            .reason());
        }
    }

    @Test
    @Tag("slow")
    void checksTheCertificateAndItsName(@TempDir Path folder) throws Exception {
        SSLContext own = selfSigned(folder.resolve("keys.p12"));
        var https =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        https.setHttpsConfigurator(new HttpsConfigurator(own));
        https.createContext(
                "/",
                exchange -> {
                    exchange.getRequestBody().readAllBytes();
                    exchange.sendResponseHeaders(204, -1);
                });
        https.start();
        var hosts =
                new AllowedHosts(
                        new OutsideAddresses(
                                List.of(Network.parse("127.0.0.0/8"), Network.parse("::1"))),
                        true);
        URI named = URI.create("https://127.0.0.1:" + https.getAddress().getPort());
        URI other = URI.create("https://localhost:" + https.getAddress().getPort());
        try (var trusting = new Poster(hosts, own, threads, clock, Duration.ofMinutes(1));
                var usual =
                        new Poster(
                                hosts,
                                SSLContext.getDefault(),
                                threads,
                                clock,
                                Duration.ofMinutes(1))) {
            assertEquals(
                    Optional.empty(),
                    trusting.post(
                            named, CALL.headers(), CALL.body().getBytes(StandardCharsets.UTF_8)));
            assertTrue(
                    trusting.post(
                                    other,
                                    CALL.headers(),
                                    CALL.body().getBytes(StandardCharsets.UTF_8))
                            .orElseThrow()
                            .reason()
                            .startsWith("TLS failed"));
            assertTrue(
                    usual.post(named, CALL.headers(), CALL.body().getBytes(StandardCharsets.UTF_8))
                            .orElseThrow()
                            .reason()
                            .startsWith("TLS failed"));
        } finally {
            https.stop(0);
        }
    }

    /** Has a certificate for 127.0.0.1, and trusts it. */
    private static SSLContext selfSigned(Path file) throws Exception {
        String password = "scratch";
        String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var command =
                List.of(
                        keytool,
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=scratch",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        password);
        assertEquals(0, new ProcessBuilder(command).start().waitFor());
        KeyStore keys = KeyStore.getInstance(file.toFile(), password.toCharArray());
        var identity = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        identity.init(keys, password.toCharArray());
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(keys);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
