package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.config.Settings;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Health checks, and the metrics that {@code docs/reference/metrics.md} lists. */
@Tag("slow")
class ManagementTest {
    private static final Path DOCUMENT = Path.of("..", "docs", "reference/metrics.md");
    private static final Pattern METRIC =
            Pattern.compile("(?m)^\\| `((?:culver|imap|rpc|search)_[a-z_]+)` \\|(.*)$");

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir private Path data;
    private int port;

    @BeforeEach
    void findPort() {
        port = ReservedPort.next();
    }

    @Test
    void isUpUntilItStops() throws IOException, InterruptedException {
        try (CulverServer server = start(Map.of("culver.role", "all", "culver.store", "memory"))) {
            assertTrue(server.frontend().isPresent());
            for (String path : List.of("/health", "/health/readiness")) {
                HttpResponse<String> health = get(path);
                assertEquals(200, health.statusCode(), health.body());
                assertTrue(health.body().contains("\"store\""), health.body());
            }
        }
        assertThrows(ConnectException.class, () -> get("/health"));
    }

    @Test
    void isAliveButNotReadyWhileTheServiceThatItNeedsDoesNotAnswer()
            throws IOException, InterruptedException {
        try (CulverServer _ =
                start(
                        Map.of(
                                "culver.role", "frontend-imap",
                                "culver.mailbox.target", "127.0.0.1:1"))) {
            assertEquals(503, get("/health/readiness").statusCode());
            HttpResponse<String> liveness = get("/health/liveness");
            assertEquals(200, liveness.statusCode(), liveness.body());
            assertTrue(liveness.body().contains("\"UP\""), liveness.body());
        }
    }

    /** Users must be able to read and delete mail then. {@code FullDiskIT} fills a disk. */
    @Test
    void hasFreeSpaceAsAMetricAndNotAsACondition() throws IOException, InterruptedException {
        try (CulverServer _ = start(Map.of("culver.role", "all", "culver.store", "memory"))) {
            String health = get("/health").body();
            assertFalse(health.contains("diskSpace"), health);
            assertTrue(get("/prometheus").body().contains("disk_free_bytes{"));
        }
    }

    @Test
    void makesTheSlowFirstRequestItself() throws IOException, InterruptedException {
        try (CulverServer _ = start(Map.of("culver.role", "all", "culver.store", "memory"))) {
            Instant deadline = Instant.now().plus(TIMEOUT);
            while (!get("/prometheus").body().contains("uri=\"/health")) {
                assertTrue(Instant.now().isBefore(deadline));
            }
        }
    }

    @RepeatedTest(20)
    void freesItsPortBeforeItHasStopped() throws IOException {
        try (Settings settings =
                Settings.of(
                        Map.of(
                                "culver.management.enabled",
                                true,
                                "culver.management.port",
                                port))) {
            try (var management = new Management(settings)) {
                assertTrue(management.start().isPresent());
            }
            try (var next = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assertTrue(next.isBound());
            }
        }
    }

    @Test
    void closesAConnectionWithHalfARequest() throws IOException {
        Map<String, Object> keys =
                Map.of("culver.management.enabled", true, "culver.management.port", port);
        try (Settings settings = Settings.of(keys);
                var management = new Management(settings, Duration.ofMillis(300));
                var client = new Socket()) {
            client.connect(management.start().orElseThrow());
            client.setSoTimeout((int) TIMEOUT.toMillis());
            client.getOutputStream().write("GET /hea".getBytes(StandardCharsets.US_ASCII));
            assertDoesNotThrow(() -> client.getInputStream().readAllBytes(), "the stream ends");
        }
    }

    /** Otherwise neither would ever be found where names lead to ready nodes only. */
    @ParameterizedTest
    @ValueSource(strings = {"mailbox", "search"})
    void mailboxAndSearchNodesAreReadyWithoutEachOther(String role)
            throws IOException, InterruptedException {
        try (CulverServer _ =
                start(
                        Map.of(
                                "culver.role",
                                role,
                                "culver.store",
                                "memory",
                                "culver.mailbox.port",
                                0,
                                "culver.mailbox.target",
                                "127.0.0.1:1",
                                "culver.search.port",
                                0,
                                "culver.search.target",
                                "127.0.0.1:1"))) {
            HttpResponse<String> readiness = get("/health/readiness");
            assertEquals(200, readiness.statusCode(), readiness.body());
        }
    }

    /** Kubernetes kills a process that does not answer, however long its start may take. */
    @Test
    void isAliveButNotReadyWhileItStarts() throws IOException, InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<CulverServer> starting;
            try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
                silent.setSoTimeout((int) TIMEOUT.toMillis());
                Map<String, Object> keys =
                        Map.of(
                                "culver.role", "mailbox",
                                "culver.store", "cassandra",
                                "culver.cassandra.contact-points",
                                        "127.0.0.1:" + silent.getLocalPort());
                starting = threads.submit(() -> start(keys));
                try (Socket _ = silent.accept()) {
                    assertEquals(200, get("/health/liveness").statusCode());
                    assertEquals(503, get("/health/readiness").statusCode());
                }
                try (Socket _ = silent.accept()) {
                    assertFalse(starting.isDone(), "it tries again");
                }
            } finally {
                threads.shutdownNow();
            }
            assertThrows(ExecutionException.class, starting::get);
        }
        assertThrows(ConnectException.class, () -> get("/health"));
    }

    @Test
    void hasTheMetricsOfTheDocument() throws IOException, InterruptedException {
        List<String> named =
                METRIC.matcher(Files.readString(DOCUMENT))
                        .results()
                        .filter(row -> !row.group(2).contains("*later*"))
                        .map(row -> row.group(1))
                        .toList();
        assertTrue(named.size() > 10, named::toString);
        try (CulverServer server = start(Map.of("culver.role", "all", "culver.store", "memory"));
                ImapClient client =
                        ImapClient.connect(
                                server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            client.login("nobody", "wrong");
            String metrics = get("/prometheus").body();
            assertEquals(
                    List.of(), named.stream().filter(name -> !metrics.contains(name)).toList());
        }
    }

    private CulverServer start(Map<String, Object> keys) throws IOException {
        Map<String, Object> all = new HashMap<>(keys);
        all.put("culver.warm-up", false);
        all.put("culver.data", data.toString());
        all.put("culver.imap.port", 0);
        all.put("culver.imap.insecure-plaintext-login", true);
        all.put("culver.management.enabled", true);
        all.put("culver.management.port", port);
        return CulverServer.start(Settings.of(all));
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + port + path);
        try (HttpClient http = HttpClient.newHttpClient()) { // with a connection of its own
            return http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
        }
    }
}
