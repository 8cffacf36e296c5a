package io.culver.standalone.backup;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.storage.cassandra.ClusterSurvey;
import io.culver.testkit.cassandra.OperatorPrograms;
import io.culver.testkit.proof.Proof;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other users of the machine cannot read the mail of a backup while an account is packed. */
@Proof
class TemporaryCassandraIT {
    @TempDir private Path folder;

    @Test
    void bothPortsNeedTheCertificate() throws Exception {
        var programs = new OperatorPrograms(folder);
        var program = new CassandraProgram(programs.install(), programs.bin() + "/java");
        Path directory;
        try (var node =
                new TemporaryCassandra(program, "org.apache.cassandra.dht.Murmur3Partitioner")) {
            node.start();
            try (var survey = new ClusterSurvey(node.config())) {
                assertEquals("culver-backup", survey.name());
            }
            directory = node.directory("login", UUID.randomUUID()).resolve("../../..").normalize();
            assertEquals(
                    "rwx------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)));
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(
                    KeyStore.getInstance(
                            directory.resolve("keys.p12").toFile(),
                            OwnCertificate.PASSWORD.toCharArray()));
            SSLContext stranger = SSLContext.getInstance("TLS");
            stranger.init(null, trust.getTrustManagers(), null);
            List<Integer> ports =
                    Pattern.compile("_port: (\\d+)")
                            .matcher(Files.readString(directory.resolve("cassandra.yaml")))
                            .results()
                            .map(it -> Integer.valueOf(it.group(1)))
                            .toList();
            assertEquals(2, ports.size());
            for (int port : ports) {
                shakeHands(node.config().access().tls().orElseThrow().get(), port);
                assertThrows(IOException.class, () -> shakeHands(stranger, port));
            }
            node.stop();
            try (Stream<Path> files = Files.walk(directory.resolve("data"))) {
                // A node that writes the format of 5.0 also reads it.
                assertTrue(files.anyMatch(it -> it.toString().matches(".*/oa-.*-Data.db")));
            }
        }
        assertFalse(Files.exists(directory));
    }

    /** In TLS 1.2, the client learns during the handshake that it is refused. */
    private static void shakeHands(SSLContext context, int port) throws IOException {
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.startHandshake();
        }
    }

    @Test
    void aKilledCommandLeavesNoNodeAndNoMail() throws Exception {
        var programs = new OperatorPrograms(folder);
        Process command =
                new ProcessBuilder(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                Command.class.getName(),
                                programs.install().toString(),
                                programs.bin() + "/java")
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try (BufferedReader output = command.inputReader()) {
            Path directory = Path.of(output.readLine());
            List<ProcessHandle> children = command.children().toList();
            assertEquals(2, children.size());
            command.destroyForcibly();
            eventually(() -> !Files.exists(directory));
            // Without an init process, an ended child stays in the table, but has no command any
            // more.
            eventually(() -> children.stream().allMatch(it -> it.info().command().isEmpty()));
        } finally {
            command.destroyForcibly();
        }
    }

    /** Starts a node, prints its directory, and waits. */
    static final class Command {
        private Command() {}

        static void main(String[] arguments) throws IOException, InterruptedException {
            try (var node =
                    new TemporaryCassandra(
                            new CassandraProgram(Path.of(arguments[0]), arguments[1]),
                            "org.apache.cassandra.dht.Murmur3Partitioner")) {
                node.start();
                System.out.println(
                        node.directory("login", UUID.randomUUID()).resolve("../../..").normalize());
                var _ = System.in.read();
            }
        }
    }
}
