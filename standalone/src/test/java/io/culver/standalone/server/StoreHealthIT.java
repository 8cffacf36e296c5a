package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.config.Settings;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The health of a mailbox node while Cassandra hangs, and afterwards. */
@Execution(ExecutionMode.CONCURRENT)
@Proof
class StoreHealthIT {
    private static final Pattern STORE = Pattern.compile("\"store\":\\{[^}]*\"status\":\"(\\w+)\"");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final int port = ReservedPort.next();

    @TempDir private Path data;

    @Test
    void isDownUntilCassandraAnswersAgain() throws IOException, InterruptedException {
        CassandraNode node = CassandraNode.shared(); // no other test uses it at this time
        try (CulverServer _ = start(node.contactPoint())) {
            assertEquals("UP", store());
            node.pause();
            try {
                assertEquals("DOWN", store());
            } finally {
                node.resume();
            }
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (!store().equals("UP")) {
                assertTrue(System.nanoTime() < deadline, "stays down");
            }
        }
    }

    private CulverServer start(InetSocketAddress cassandra) throws IOException {
        return CulverServer.start(
                Settings.of(
                        Map.of(
                                "culver.role",
                                "mailbox",
                                "culver.warm-up",
                                false,
                                "culver.data",
                                data.toString(),
                                "culver.mailbox.port",
                                ReservedPort.next(),
                                "culver.store",
                                "cassandra",
                                "culver.cassandra.contact-points",
                                cassandra.getHostString() + ":" + cassandra.getPort(),
                                "culver.cassandra.keyspace",
                                "health",
                                "culver.management.enabled",
                                true,
                                "culver.management.port",
                                port)));
    }

    private String store() throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + port + "/health");
        try (HttpClient http = HttpClient.newHttpClient()) {
            String health =
                    http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString())
                            .body();
            Matcher store = STORE.matcher(health);
            assertTrue(store.find(), health);
            return store.group(1);
        }
    }
}
