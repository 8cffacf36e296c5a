package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.admin.keys.KeyFile;
import io.culver.node.admin.keys.KeyRecord;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.Settings;
import io.culver.storage.UnusableStoreException;
import io.culver.storage.cassandra.ClusterSurvey;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Access to a Cassandra that requires a password, and a certificate from clients that use TLS. */
@Execution(ExecutionMode.CONCURRENT)
@Proof
class SecuredCassandraIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir private static Path folder;

    private static SecuredCassandra cassandra;

    @BeforeAll
    static void start() throws IOException, GeneralSecurityException {
        cassandra = SecuredCassandra.start(folder, Instant.now());
    }

    @AfterAll
    static void stop() {
        if (cassandra != null) {
            cassandra.close();
        }
    }

    /** With the rights that docs/operating/cassandra.md names. */
    @Test
    void opensWithPasswordAndCertificate() throws IOException {
        Path password = Files.writeString(folder.resolve("own-password"), "x y\n");
        try (CqlSession administrator = cassandra.logIn()) {
            List.of(
                            "CREATE ROLE culver WITH LOGIN = true AND PASSWORD = 'x y'",
                            "CREATE KEYSPACE own WITH replication ="
                                    + " {'class': 'NetworkTopologyStrategy', 'datacenter1': 1}",
                            "GRANT ALL ON KEYSPACE own TO culver",
                            "GRANT SELECT ON TABLE system_views.settings TO culver")
                    .forEach(administrator::execute);
        }
        Map<String, String> own =
                Map.of(
                        "username",
                        "culver",
                        "password-file",
                        password.toString(),
                        "keyspace",
                        "own");
        try (Store store = open(own)) {
            assertEquals(
                    Optional.empty(), store.accounts().directory().find(new LoginName("anne")));
        }
    }

    @Test
    void theCheckRefusesAFileThatLacksAKeyOfTheStore() throws IOException, InterruptedException {
        String key = "Z".repeat(42) + "A=";
        Path file = Files.writeString(folder.resolve("keys"), key);
        Map<String, Object> values = cassandra.settings();
        values.putAll(
                Map.of(
                        "culver.cassandra.keyspace",
                        "keyed",
                        "culver.cassandra.replication-factor",
                        1,
                        KeyFile.CREDENTIALS,
                        file.toString()));
        assertTrue(StoredKeysCheck.run(values).startsWith("no key"));
        try (var survey = new ClusterSurvey(Stores.cassandra(values).orElseThrow())) {
            assertEquals(Map.of(), survey.tables());
        }
        SealingKeys keys = KeyFiles.read("", file.toString());
        try (Store store = open(Map.of("keyspace", "keyed"));
                Store again = open(Map.of("keyspace", "keyed"))) {
            assertEquals(
                    store.layout().get().randomId().orElseThrow(),
                    again.layout().get().randomId().orElseThrow());
            KeyRecord.watch(store.accounts().registry(), KeyFile.CREDENTIALS, keys);
            assertNotEquals(Octets.EMPTY, keys.seal(Octets.EMPTY, new byte[0]));
        }
        assertTrue(StoredKeysCheck.run(values).startsWith("no key"));

        Files.writeString(file, "B" + key.substring(1));
        String refusal =
                assertThrows(ConfigurationException.class, () -> StoredKeysCheck.run(values))
                        .toString();
        assertTrue(refusal.contains(keys.fingerprints().getFirst()), refusal);
    }

    @Test
    void theCheckSaysWhatAStartWouldDoAboutPeriodicSyncs() throws InterruptedException {
        Map<String, Object> values = cassandra.settings();
        values.put("culver.cassandra.keyspace", "unsynced");
        values.put("culver.cassandra.allow-periodic-sync", false);
        String refusal =
                assertThrows(UnusableStoreException.class, () -> StoredKeysCheck.run(values))
                        .toString();
        assertTrue(refusal.contains("set commitlog_sync: batch"), refusal);

        values.put("culver.cassandra.await-restore", true);
        assertTrue(StoredKeysCheck.run(values).contains("CulverCassandraUnfit"));

        values.put("culver.cassandra.await-restore", false);
        open(Map.of("keyspace", "unsynced")).close();
        String said = StoredKeysCheck.run(values);
        assertTrue(said.contains("set commitlog_sync: batch"), said);
        assertTrue(said.contains("Culver starts all the same"), said);
    }

    /** Cassandra refuses in the same way if the node with the permissions is down. */
    @Test
    void isUnavailableWhileCassandraRefusesItsRole() throws IOException, InterruptedException {
        Path password = Files.writeString(folder.resolve("new-password"), "PASSWORD\n");
        var own = Map.of("username", "fresh", "password-file", "" + password, "keyspace", "fresh");
        var lines = new LoggedLines("TEXT");
        lines.listen();
        try (CqlSession administrator = cassandra.logIn()) {
            Files.readAllLines(Path.of("..", "docs", "operating/cassandra.md")).stream()
                    .filter(line -> line.matches(" +(CREATE ROLE|GRANT) .*"))
                    .forEach(line ->
                            administrator.execute(patiently(line.replace("culver", "fresh"))));
            try (Store store = open(own)) {
                var account = new AccountId(UUID.randomUUID());
                administrator.execute(patiently("REVOKE ALL ON KEYSPACE fresh FROM fresh"));
                administrator.execute(
                        patiently("REVOKE ALL ON TABLE fresh.account_log FROM fresh"));

                assertBecomesUnavailable(() -> store.accountLog().head(account));
                assertBecomesUnavailable(() -> store.accountLog().create(account, Head.EMPTY));
                lines.await("Cassandra refuses a statement", "User fresh has no SELECT permission");
                lines.await("Cassandra refuses a statement", "User fresh has no MODIFY permission");
                administrator.execute(patiently("REVOKE ALL ON TABLE fresh.blob_chunk FROM fresh"));
                var large = new Blob(new BlobId(account.value()), new DataSize(1 << 20));
                assertBecomesUnavailable(
                        () -> store.blobs().beginnings(account, Map.of(new EmailId(1), large)));
                var refusal =
                        assertThrows(
                                MailException.class,
                                () -> store.disk().compaction().orElseThrow().tune("blob_chunk"));
                assertTrue(
                        refusal.toString().contains("has no ALTER permission"), refusal::toString);
            }
        } finally {
            lines.leave();
        }
    }

    private static SimpleStatement patiently(String cql) {
        return SimpleStatement.newInstance(cql).setTimeout(PATIENCE);
    }

    /** Cassandra remembers permissions for some seconds. */
    private static void assertBecomesUnavailable(Runnable call) {
        Instant deadline = Instant.now().plus(PATIENCE);
        var refusal =
                assertThrows(
                        MailException.class,
                        () -> {
                            while (Instant.now().isBefore(deadline)) {
                                call.run();
                            }
                        });
        assertEquals(MailError.UNAVAILABLE, refusal.error());
    }

    /** The start itself ends for another reason, which keeps it from waiting for three nodes. */
    @Test
    void warnsIfRolesHaveFewerReplicasThanMail() throws InterruptedException {
        var lines = new LoggedLines("TEXT");
        lines.listen();
        try {
            refuses(
                    "commitlog_sync",
                    Map.of(
                            "keyspace",
                            "three",
                            "replication-factor",
                            "3",
                            "allow-periodic-sync",
                            "false"));
            lines.await("system_auth has too few replicas", "replicas=\"1\"", "needed=\"3\"");
        } finally {
            lines.leave();
        }
    }

    @Test
    void saysWhyItCannotBeOpened() throws IOException {
        Path wrong = Files.writeString(folder.resolve("wrong"), "x");
        refuses("refuses the login: ", Map.of("password-file", wrong.toString()));
        refuses("refuses the login: ", Map.of("username", "", "password-file", ""));
        refuses("cannot be reached by TLS: ", Map.of("certificate", "", "key", ""));
        Path others = TrustedProcesses.in(folder.resolve("others"), Instant.now()).directory();
        refuses(
                "cannot be reached by TLS: ",
                Map.of("authority", others.resolve("authority.pem").toString()));
    }

    @Test
    void checksTheHostOfANode() {
        String byName = "localhost:" + cassandra.node().contactPoint().getPort();
        refuses("see culver.cassandra.check-hosts", Map.of("contact-points", byName));
        open(Map.of("contact-points", byName, "check-hosts", "false")).close();
    }

    private static void refuses(String reason, Map<String, String> changes) {
        String text =
                String.valueOf(
                        assertThrows(UnusableStoreException.class, () -> open(changes))
                                .getMessage());
        assertTrue(text.contains(reason), text);
    }

    private static Store open(Map<String, String> changes) {
        Map<String, Object> keys = cassandra.settings();
        changes.forEach((key, value) -> keys.put("culver.cassandra." + key, value));
        try (Settings settings = Settings.of(keys)) {
            return Stores.open(
                    settings,
                    PlainPeers.rule(settings, Clock.systemUTC()),
                    Clock.systemUTC(),
                    OpenTelemetry.noop(),
                    new SimpleMeterRegistry());
        }
    }
}
