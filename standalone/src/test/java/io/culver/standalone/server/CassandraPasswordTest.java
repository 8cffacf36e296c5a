package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.privacy.PrivateNetworks;
import io.culver.node.frame.task.Heartbeats;
import io.culver.standalone.config.Settings;
import io.culver.storage.UnusableStoreException;
import io.culver.storage.cassandra.ClusterSurvey;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A contact point outside the private networks, which here leave 127.0.0.1 out. */
@Tag("slow")
class CassandraPasswordTest {
    @TempDir private Path data;
    private final Map<String, Object> keys = new HashMap<>();
    private ServerSocketChannel node;

    @BeforeEach
    void listen() throws IOException {
        node =
                ServerSocketChannel.open()
                        .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        node.configureBlocking(false);
        keys.put("culver.data", data.toString());
        keys.put("culver.store", "cassandra");
        keys.put("culver.private-networks", "127.0.0.2");
        keys.put("culver.cassandra.contact-points", "127.0.0.1:" + node.socket().getLocalPort());
        keys.put("culver.cassandra.keyspace", "mail");
        keys.put("culver.cassandra.username", "culver");
        keys.put(
                "culver.cassandra.password-file",
                Files.writeString(data.resolve("password"), "secret").toString());
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    private void assertRefusedWithoutACall(Executable work) throws IOException {
        String text = assertThrowsExactly(UnusableStoreException.class, work).toString();
        assertTrue(text.contains("127.0.0.1 is outside the private networks"), text);
        assertNull(node.accept());
    }

    private static void start(Settings settings, PrivateNetworks networks) {
        Stores.open(
                        settings,
                        networks,
                        Clock.systemUTC(),
                        OpenTelemetry.noop(),
                        new SimpleMeterRegistry())
                .close();
    }

    @Test
    void aNewNodeDoesNotCallItNorDoesOneThatHasSeenTheUpgradeFinalized() throws IOException {
        try (Settings settings = Settings.of(keys)) {
            PrivateNetworks networks = PlainPeers.rule(settings, Clock.systemUTC());
            assertRefusedWithoutACall(() -> start(settings, networks));
            assertRefusedWithoutACall(() -> StoredKeysCheck.run(keys));

            Files.createFile(data.resolve(Heartbeats.FILE));
            networks.learn(true);

            assertRefusedWithoutACall(
                    () -> start(settings, PlainPeers.rule(settings, Clock.systemUTC())));
            assertRefusedWithoutACall(
                    () -> new ClusterSurvey(Stores.cassandra(keys).orElseThrow()).close());
        }
    }

    @Test
    void aNodeThatHasServedBeforeAsksIt() throws Exception {
        Files.createFile(data.resolve(Heartbeats.FILE));
        try (Settings settings = Settings.of(keys)) {
            Thread starting =
                    Thread.startVirtualThread(() ->
                            assertThrows(
                                    UnusableStoreException.class,
                                    () ->
                                            start(
                                                    settings,
                                                    PlainPeers.rule(settings, Clock.systemUTC()))));
            node.configureBlocking(true);
            node.socket().setSoTimeout(60_000);
            try {
                node.socket().accept().close();
            } finally {
                starting.interrupt();
                starting.join();
            }
        }
    }

    @Test
    void aPodAsksUntilItKnowsTheStageOfItsKeyspace() {
        Map<String, String> pod = Map.of("KUBERNETES_SERVICE_HOST", "any");
        var signs = new UpgradeSigns(data, "mail");
        new UpgradeSigns(data, "mistyped").noteFinalized();
        assertTrue(signs.mayBeUpgrading(pod));

        signs.noteFinalized();

        assertFalse(signs.mayBeUpgrading(pod));
    }
}
