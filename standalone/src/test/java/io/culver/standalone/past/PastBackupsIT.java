package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.cassandra.OperatorPrograms;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Restores the backups of Cassandra in {@code src/test/past}, which versions from 0.3 on have
 * taken. {@code -Dpast=COMMIT} takes those of one version again.
 */
@Proof
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PastBackupsIT {
    private static final String PLAIN = "cassandra-backup.zip";
    private static final String SHARED = "cassandra-backup-shared.zip";
    private static final String MESSAGES = "cassandra-backup.txt";
    private static final Pattern CLUSTER = Pattern.compile("\"cluster\" ?: ?\"([^\"]+)\"");

    /** The node is never restarted, so a new table need not flush Cassandra's own tables. */
    private static final List<String> CHEAP_TABLES =
            List.of(
                    "-Dcassandra.test.flush_local_schema_changes=false",
                    "-Dcassandra.unsafesystem=true");

    private CassandraProcess node;
    private OperatorPrograms programs;

    static Stream<Arguments> backups() {
        return Stream.concat(
                EarlierVersion.THIRD.recordingsFromHere().map(it -> Arguments.of(it, false)),
                EarlierVersion.FOURTH.recordingsFromHere().map(it -> Arguments.of(it, true)));
    }

    @BeforeAll
    void startCassandra(@TempDir Path scratch) throws IOException, InterruptedException {
        var setting =
                new NodeSetting(CommitLogSync.BATCH, Map.of(), NodeSetting.BRIEF)
                        .managed(CHEAP_TABLES);
        node = CassandraNode.ring(1, _ -> setting).getFirst();
        programs = new OperatorPrograms(scratch.resolve("programs"));
        programs.reach(List.of(node));
        programs.loadInto(node);
        for (EarlierVersion version : EarlierVersion.THIRD.andLater().toList()) {
            if (version.isRewritten()) {
                write(version, Files.createDirectory(scratch.resolve(version.commit())));
            }
        }
    }

    @AfterAll
    void stopCassandra() {
        node.close();
    }

    @ParameterizedTest
    @MethodSource("backups")
    void itsMailComesBackWhole(EarlierVersion version, boolean isShared, @TempDir Path folder)
            throws IOException, InterruptedException {
        Path unpacked = folder.resolve("backup");
        FolderArchive.unpack(version.recorded(isShared ? SHARED : PLAIN), unpacked);
        String backup = (isShared ? onlyBackupIn(unpacked) : unpacked).toString();
        PastSite site = site(folder, (isShared ? "shared_" : "plain_") + version.commit());

        CulverProcess.run("backup", "--check", backup);
        String loader = "--loader=" + programs.bin().resolve("sstableloader");
        CulverProcess.run(
                "restore", site.config(), loader, "--from-cluster=" + clusterOf(backup), backup);

        try (CulverProcess _ = site.start()) {
            site.run("cluster", "adopt");
            PastSite.assertNotFinalized(site.data);
            assertEquals(
                    Files.readAllLines(version.recorded(MESSAGES)),
                    ShownMail.messagesOf(site.imap, PastMail.ALICE));
            site.run("account", "verify", "--all", "--content");
        }
    }

    /** Each Cassandra of a test has a name of its own. */
    private static String clusterOf(String backup) throws IOException {
        String plan = Files.readString(Path.of(backup, "backup.json"));
        return CLUSTER.matcher(plan).results().findFirst().orElseThrow().group(1);
    }

    /** Shared backups are in directories that are named by their time. */
    private static Path onlyBackupIn(Path shared) throws IOException {
        try (DirectoryStream<Path> backups = Files.newDirectoryStream(shared, "*-*-*T*Z")) {
            return backups.iterator().next();
        }
    }

    private PastSite site(Path folder, String keyspace) throws IOException {
        return new PastSite(folder, keyspace, PastSite.onCassandra(node, keyspace));
    }

    private void write(EarlierVersion version, Path scratch)
            throws IOException, InterruptedException {
        PastSite site = site(scratch, "backup_" + version.commit());
        try (CulverProcess _ = site.start(version)) {
            String password = "--password=" + PastMail.password(PastMail.ALICE);
            site.run(version, "account", "add", PastMail.ALICE, password);
            fill(site);
            Files.write(
                    version.recorded(MESSAGES), ShownMail.messagesOf(site.imap, PastMail.ALICE));

            Path earlier = version.checkout();
            String on = "--on=" + programs.bin() + "/ssh {}";
            Path plain = scratch.resolve("plain");
            CulverProcess.runIn(earlier, "backup", site.config(), on, plain.toString());
            FolderArchive.pack(plain, version.recorded(PLAIN));
            if (!version.isBefore(EarlierVersion.FOURTH)) {
                Path shared = scratch.resolve("shared");
                CulverProcess.runIn(
                        earlier, "backup", site.config(), on, "--shared", shared.toString());
                FolderArchive.pack(shared, version.recorded(SHARED));
            }
        }
    }

    private static void fill(PastSite site) {
        try (ImapClient client = PastMail.logIn(site.imap, PastMail.ALICE)) {
            for (int size : List.of(10, 20_000, 300_000)) {
                String message = "Subject: %s\r\n\r\n%s\r\n".formatted(size, "x".repeat(size));
                client.append("INBOX", message.getBytes(StandardCharsets.US_ASCII)).orThrow();
            }
            PastMail.run(
                    client,
                    "SELECT INBOX",
                    "STORE 1 +FLAGS (\\Seen $Label1)",
                    "STORE 2 +FLAGS (\\Deleted)",
                    "EXPUNGE");
        }
    }
}
