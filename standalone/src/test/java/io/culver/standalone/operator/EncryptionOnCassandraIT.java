package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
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

    /** The last release creates the store, which is therefore not finalized. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastReleaseReadsWhatThisOneHasEncrypted(boolean isOnCassandra) throws Exception {
        String[] store = (isOnCassandra ? store("a") : Stream.<String>of()).toArray(String[]::new);
        String[] serve = serve("encrypted.yml", Stream.of(masters.settings(true, store)));
        String data = "--data=" + folder.resolve("a");
        Path last = EarlierVersion.last().checkout();
        try (CulverProcess creating = CulverProcess.startIn(last, serve)) {
            creating.stop();
        }
        try (CulverProcess server = CulverProcess.start(serve)) {
            Path mail = Files.write(folder.resolve("first.eml"), Site.message("first"));
            CulverProcess.run("account", "add", "ada", "--none", data);
            CulverProcess.run("import", "--account=ada", mail.toString(), data);
            server.stop();
        }
        try (CulverProcess server = CulverProcess.startIn(last, serve)) {
            Path export = folder.resolve("export");
            CulverProcess.runIn(
                    last, "export", "--account=ada", "--format=MBOX", export.toString(), data);
            assertSays("About first", Files.readString(export.resolve("INBOX.mbox")));
            assertSays(
                    "accounts with plain data: 0 of 1",
                    CulverProcess.runIn(last, "encryption", "status", data));
            server.stop();
        }

        String[] plain =
                serve("plain.yml", Stream.of(store).filter(it -> !it.contains("encryption")));
        Executable start =
                () -> CulverProcess.startIn(EarlierVersion.tooOld().checkout(), plain).close();
        assertSays("newer", assertThrows(IllegalStateException.class, start).toString());
    }

    /** Writes a configuration, and returns the arguments of a server with it. */
    private String[] serve(String name, Stream<String> settings) throws IOException {
        List<String> lines = settings.map(it -> "culver." + it.replaceFirst("=", ": ")).toList();
        return new String[] {
            "serve",
            "--config=" + Files.write(folder.resolve(name), lines),
            "--data=" + folder.resolve("a"),
            "--port=0",
            "--insecure-plaintext-login"
        };
    }
}
