package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Encryption at rest on Cassandra. */
@Proof
class EncryptionOnCassandraIT extends EncryptionContract {
    private static final AtomicInteger TESTS = new AtomicInteger();

    private final int test = TESTS.incrementAndGet();

    @Override
    Stream<String> store(String site) {
        CassandraNode node = CassandraNode.shared();
        return Stream.of(
                "store=cassandra",
                "cassandra.contact-points="
                        + node.contactPoint().getHostString()
                        + ":"
                        + node.contactPoint().getPort(),
                "cassandra.keyspace=encrypted_" + test + site,
                "cassandra.replication-factor=1",
                "cassandra.encryption-delay=0s");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void version06RefusesAnEncryptedStore(boolean isOnCassandra) throws Exception {
        String[] store = (isOnCassandra ? store("a") : Stream.<String>of()).toArray(String[]::new);
        String[] settings = masters.settings(true, store);
        Path data = folder.resolve("a");
        try (Site site = new Site(data, clock, settings)) {
            var _ = add(site, "ada");
        }
        Path said = folder.resolve("said");
        var earlier =
                new ProcessBuilder(
                                EarlierVersion.SIXTH.checkout().resolve("culver").toString(),
                                "serve",
                                "--data=" + data,
                                "--port=0",
                                "--insecure-plaintext-login")
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile());
        Stream.of(store)
                .filter(it -> !it.contains("encryption"))
                .map(it -> it.split("=", 2))
                .forEach(it -> earlier.environment().put(variableOf(it[0]), it[1]));
        Process process = earlier.start();
        try {
            assertNotEquals(0, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
        assertSays("newer", Files.readString(said));

        try (Site site = new Site(data, clock, settings)) {
            assertHas(site, "ada", "first");
        }
    }

    private static String variableOf(String key) {
        return "CULVER_" + key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }
}
