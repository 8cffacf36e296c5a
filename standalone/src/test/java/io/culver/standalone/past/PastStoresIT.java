package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.culver.model.LoginName;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.UndeleteAccount;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the stores in {@code src/test/past}, which earlier versions wrote, and compares everything
 * that clients see with what these showed. {@code -Dpast=COMMIT} writes those of one version again.
 */
@Execution(ExecutionMode.CONCURRENT)
class PastStoresIT {

    private static final int TERMINATED = 143; // 128 + SIGTERM

    @TempDir private Path folder;
    private Path data;
    private Path config;
    private InetSocketAddress imap;

    @BeforeEach
    void preparePaths() {
        data = folder.resolve("data");
        config = folder.resolve("culver.yml");
        imap = new InetSocketAddress(InetAddress.getLoopbackAddress(), CulverProcess.freePort());
    }

    static Stream<EarlierVersion> versions() {
        return EarlierVersion.FIRST.recordingsFromHere();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void embeddedStore(EarlierVersion version) throws IOException, InterruptedException {
        Path archive = version.recorded("embedded.zip");
        Path shown = version.recorded("embedded.txt");
        configure("store: embedded");
        if (version.isRewritten()) {
            write(version, shown);
            FolderArchive.pack(data, archive);
        } else {
            FolderArchive.unpack(archive, data);
        }
        assertShownAsBefore(shown);
    }

    /** Only the store is kept, so search indexes are downloaded from their copies in it. */
    @Proof
    @ParameterizedTest
    @MethodSource("versions")
    void cassandraStore(EarlierVersion version) throws IOException, InterruptedException {
        Path archive = version.recorded("cassandra.cql.gz");
        Path shown = version.recorded("cassandra.txt");
        String name = version == EarlierVersion.FIRST ? "past" : "past_" + version.commit();
        CassandraNode node = CassandraNode.shared();
        String contactPoint =
                node.contactPoint().getHostString() + ":" + node.contactPoint().getPort();
        configure(
                """
                store: cassandra
                  cassandra: {contact-points: "%s", keyspace: %s}\
                """
                        .formatted(contactPoint, name));
        try (var keyspace = new StoredKeyspace(node)) {
            if (version.isRewritten()) {
                write(version, shown);
                keyspace.save(name, archive);
            } else {
                keyspace.load(archive);
            }
        }
        assertShownAsBefore(shown);
    }

    private void configure(String store) throws IOException {
        Files.writeString(
                config,
                String.format(
                        Locale.ROOT,
                        """
                        culver:
                          %s
                          data: %s
                          imap: {port: %d, tls-port: 0, insecure-plaintext-login: true}
                          mailbox: {retention: 36500d}
                          search: {copies: always}
                        """,
                        store,
                        data,
                        imap.getPort()));
    }

    /** Runs the earlier version twice, so that it also loads an account that it stored. */
    private void write(EarlierVersion version, Path shown)
            throws IOException, InterruptedException {
        run(version, administration -> new PastMail(imap, administration).fill());
        run(
                version,
                administration -> {
                    new PastMail(imap, administration).restore();
                    Files.write(shown, ShownMail.ofAll(imap, administration));
                    administration.run(new DeleteAccount(new LoginName(PastMail.CAROL), false));
                });
    }

    private interface Work {
        void with(AdministrationClient administration) throws IOException;
    }

    private void run(EarlierVersion version, Work work) throws IOException, InterruptedException {
        Path checkout = version.checkout();
        try (CulverProcess earlier =
                CulverProcess.startIn(checkout, "serve", "--config=" + config)) {
            try (AdministrationClient administration = AdministrationClient.open(data)) {
                work.with(administration);
            }
            assertEquals(TERMINATED, earlier.stop());
        }
    }

    private void assertShownAsBefore(Path shown) throws IOException, InterruptedException {
        try (var _ = CulverProcess.start("serve", "--config=" + config);
                AdministrationClient administration = AdministrationClient.open(data)) {
            PastSite.assertNotFinalized(data);
            administration.run(new UndeleteAccount(new LoginName(PastMail.CAROL)));
            assertIterableEquals(Files.readAllLines(shown), ShownMail.ofAll(imap, administration));
            List<String> differences = new ArrayList<>();
            for (String login : PastMail.LOGINS) {
                appendTo(login);
                new OperationsClient(administration.channel())
                        .run(new VerifyAccounts(Optional.of(new LoginName(login)), false, true))
                        .examples()
                        .forEach(it -> differences.add(it.text()));
            }
            assertEquals(List.of(), differences);
        }
    }

    private void appendTo(String login) {
        try (ImapClient client = PastMail.logIn(imap, login)) {
            client.append("INBOX", new byte[] {'x'}).orThrow();
        }
    }
}
