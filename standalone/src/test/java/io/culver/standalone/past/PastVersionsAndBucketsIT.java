package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Culver;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An earlier version serves a store while it has its rows, refuses it without them, and serves it
 * again after a return.
 */
@Proof
class PastVersionsAndBucketsIT {
    private static final List<byte[]> MAIL =
            IntStream.of(10, 20_000, 300_000)
                    .mapToObj(it ->
                            ("Subject: x\r\n\r\n" + "y".repeat(it))
                                    .getBytes(StandardCharsets.US_ASCII))
                    .toList();

    @TempDir private Path folder;
    private final int port = CulverProcess.freePort();

    @ParameterizedTest
    @CsvSource({"FIRST, embedded", "FIRST, cassandra", "SECOND, embedded", "SECOND, cassandra"})
    void refusesAStoreWithoutRows(EarlierVersion version, String store)
            throws IOException, InterruptedException {
        String settings = store.equals("embedded") ? "" : cassandra(version);
        Path checkout = version.checkout();
        String earlier = configure("earlier.yml", settings);
        try (CulverProcess old =
                        CulverProcess.startIn(
                                checkout,
                                "serve",
                                earlier,
                                "--account=" + CulverProcess.ACCOUNT,
                                "--password=" + CulverProcess.PASSWORD);
                ImapClient client = CulverProcess.logIn(port)) {
            MAIL.forEach(it -> client.append("INBOX", it).orThrow());
            client.command("LOGOUT").orThrow();
            old.stop();
        }
        try (var bucket = new FakeS3()) {
            Map<String, Object> keys = new HashMap<>(bucket.settings("objects"));
            keys.putAll(
                    Map.of(
                            "objects.after",
                            "0s",
                            "objects.settle",
                            "0s",
                            "objects.delete-after",
                            "0s",
                            "objects.single-copy",
                            true));
            String keeping =
                    settings
                            + keys.entrySet().stream()
                                    .map(it ->
                                            "  %s: \"%s\"\n".formatted(it.getKey(), it.getValue()))
                                    .collect(Collectors.joining());
            run(configure("keeping.yml", keeping), "move");
            assertMail(CulverProcess.startIn(checkout, "serve", earlier));
            String deleting = configure("deleting.yml", keeping + "  objects.delete-rows: true\n");
            run(deleting, "move");
            String refusal =
                    String.valueOf(
                            assertThrows(
                                            IllegalStateException.class,
                                            () -> CulverProcess.startIn(checkout, "serve", earlier))
                                    .getMessage());
            assertTrue(refusal.contains("newer"), refusal);
            run(deleting, "return");
        }
        assertMail(CulverProcess.startIn(checkout, "serve", earlier));
    }

    /** It would commit without the standby's positions. */
    @ParameterizedTest
    @CsvSource({"embedded", "cassandra"})
    void refusesAStoreWithAStandby(String store) throws IOException, InterruptedException {
        String config =
                configure(
                        "culver.yml",
                        store.equals("embedded") ? "" : cassandra(EarlierVersion.THIRD));
        Path checkout = EarlierVersion.THIRD.checkout();
        try (CulverProcess old = CulverProcess.startIn(checkout, "serve", config)) {
            old.stop();
        }
        try (CulverProcess server =
                CulverProcess.start("serve", config, "--site-port=" + CulverProcess.freePort())) {
            assertEquals(0, Culver.run("site", "add", "north", "--data=" + folder.resolve("data")));
            server.stop();
        }
        String refusal =
                String.valueOf(
                        assertThrows(
                                        IllegalStateException.class,
                                        () -> CulverProcess.startIn(checkout, "serve", config))
                                .getMessage());
        assertTrue(refusal.contains("newer"), refusal);
    }

    private static String cassandra(EarlierVersion version) {
        InetSocketAddress node = CassandraNode.shared().contactPoint();
        return "  store: cassandra\n  cassandra: {contact-points: \"%s:%s\", keyspace: buckets_%s}\n"
                .formatted(node.getHostString(), node.getPort(), version.commit());
    }

    private String configure(String name, String more) throws IOException {
        String text =
                "culver:\n  warm-up: false\n  data: %s\n  imap: {port: %s, tls-port: 0, insecure-plaintext-login: true}\n"
                        .formatted(folder.resolve("data"), port);
        return "--config=" + Files.writeString(folder.resolve(name), text + more);
    }

    private void run(String config, String command) throws IOException, InterruptedException {
        try (CulverProcess server = CulverProcess.start("serve", config)) {
            assertEquals(0, Culver.run("objects", command, "--data=" + folder.resolve("data")));
            assertMail(server);
        }
    }

    /** Also stops the server. */
    private void assertMail(CulverProcess server) throws InterruptedException {
        try (server) {
            try (ImapClient client = CulverProcess.logIn(port)) {
                client.command("EXAMINE INBOX").orThrow();
                assertArrayEquals(
                        MAIL.toArray(),
                        client.command("FETCH 1:* BODY[]").orThrow().untagged().stream()
                                .map(ResponseLine::literal)
                                .toArray());
            }
            server.stop();
        }
    }
}
