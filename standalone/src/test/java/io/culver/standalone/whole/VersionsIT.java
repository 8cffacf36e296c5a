package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.account.AddAccounts;
import io.culver.node.cluster.ShowCluster;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.command.ErrorText;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;
import io.culver.testkit.transcript.Transcripts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs each service with an earlier version of the services that it calls and that call it. The
 * front end must match the transcripts of its own version, which use all calls between services.
 */
@ParameterizedClass
@EnumSource(EarlierVersion.class)
class VersionsIT {
    private static final Path TRANSCRIPTS = Path.of("frontend-imap", "src", "test", "transcripts");

    /**
     * Transcripts whose responses depend on the version, because quota roots and RECENT have
     * changed.
     */
    private static final Set<String> CHANGED =
            Set.of(
                    "quota/overquota-of-messages.imap",
                    "quota/overquota-of-octets.imap",
                    "quota/without-limits.imap",
                    "qresync/sequence-match.imap",
                    "replace/two-sessions.imap");

    @TempDir private Path folder;

    private final List<Cluster> clusters = new ArrayList<>();

    private final EarlierVersion version;

    VersionsIT(EarlierVersion version) {
        this.version = version;
    }

    @AfterEach
    void stop() {
        clusters.forEach(Cluster::close);
    }

    /** The transcripts of only two versions fit into a group. */
    private boolean isRecent() {
        return version.compareTo(EarlierVersion.THIRD) >= 0;
    }

    @TestFactory
    @Proof(group = ProofGroup.FRONTENDS, minutes = 13)
    Stream<DynamicTest> recentFrontEndAndSearchNode() throws IOException, InterruptedException {
        return isRecent() ? earlierFrontEndAndSearchNode() : Stream.empty();
    }

    @TestFactory
    @Proof(group = ProofGroup.OLDFRONTENDS, minutes = 13)
    Stream<DynamicTest> oldFrontEndAndSearchNode() throws IOException, InterruptedException {
        return isRecent() ? Stream.empty() : earlierFrontEndAndSearchNode();
    }

    private Stream<DynamicTest> earlierFrontEndAndSearchNode()
            throws IOException, InterruptedException {
        return sessions(
                "earlier_front_end",
                CulverProcess::start,
                this::startEarlier,
                version.checkout().resolve("transcripts"));
    }

    @TestFactory
    @Proof(group = ProofGroup.VERSIONS, minutes = 13)
    Stream<DynamicTest> recentMailboxNode() throws IOException, InterruptedException {
        return isRecent() ? earlierMailboxNode() : Stream.empty();
    }

    @TestFactory
    @Proof(group = ProofGroup.OLDVERSIONS, minutes = 13)
    Stream<DynamicTest> oldMailboxNode() throws IOException, InterruptedException {
        return isRecent() ? Stream.empty() : earlierMailboxNode();
    }

    private Stream<DynamicTest> earlierMailboxNode() throws IOException, InterruptedException {
        return sessions(
                "earlier_mailbox_node",
                this::startEarlier,
                CulverProcess::start,
                Path.of("..").resolve(TRANSCRIPTS));
    }

    @Test
    @Proof(group = ProofGroup.COMMANDS, minutes = 3)
    void earlierCommandLine() throws IOException, InterruptedException {
        Path data = folder.resolve("commands");
        Path mail =
                Files.writeString(folder.resolve("hello.eml"), "Subject: hello\r\n\r\nHello\r\n");
        Path export = folder.resolve("export");
        try (var _ =
                CulverProcess.start(
                        "serve",
                        "--data=" + data,
                        "--port=" + CulverProcess.freePort(),
                        "--insecure-plaintext-login")) {
            runEarlier(data, "account", "add", "alice", "--password=first");
            runEarlier(data, "account", "password", "alice", "--password=second");
            runEarlier(data, "account", "quota", "alice", "--storage=20M");
            runEarlier(data, "import", "--account=alice", mail.toString());
            runEarlier(data, "export", "--account=alice", "--format=MBOX", export.toString());
            String now = Instant.now().toString();
            runEarlier(data, "account", "restore", "alice", "--at=" + now, "--into=Restored");
            runEarlier(data, "message", "undelete", "alice", "--into=Undeleted");
            runEarlier(data, "account", "history", "alice");
            runEarlier(data, "account", "delete", "alice");
            runEarlier(data, "account", "undelete", "alice");
            runEarlier(data, "account", "verify", "--all", "--content");
            runEarlier(data, "search", "rebuild", "alice");
            runEarlier(data, "search", "status", "alice");
            runEarlier(data, "search", "verify", "alice");
            assertEquals(List.of("alice"), runEarlier(data, "account", "list"));
        }
        assertTrue(Files.readString(export.resolve("INBOX.mbox")).contains("Subject: hello"));
    }

    /** The earlier server runs no operations, and the command line says so. */
    @Test
    @Proof(group = ProofGroup.OLDEST, minutes = 1)
    void earlierServer() throws IOException, InterruptedException {
        assumeTrue(version.compareTo(EarlierVersion.THIRD) < 0, "it runs operations");
        Path data = folder.resolve("server");
        String port = "--port=" + CulverProcess.freePort();
        try (var _ = startEarlier("serve", "--data=" + data, port, "--insecure-plaintext-login");
                AdministrationClient client = AdministrationClient.open(data)) {
            var add = AddAccounts.of(new LoginName("ada"), Secret.of("first"));
            assertEquals(
                    "the running Culver is an earlier version without this command: upgrade it",
                    ErrorText.of(assertThrows(RuntimeException.class, () -> client.run(add))));
            assertEquals(
                    1, Culver.run("account", "add", "ada", "--password=first", "--data=" + data));

            client.addAccount(new LoginName("ada"), Secret.of("first"));
            Path mail = Files.writeString(folder.resolve("hello.eml"), "Subject: hello\r\n\r\n");
            assertEquals(
                    0, Culver.run("import", "--account=ada", mail.toString(), "--data=" + data));
        }
    }

    /** From 0.3 on, the command line of each version can command the server of the other. */
    @Test
    @Proof(group = ProofGroup.COMMANDS, minutes = 2)
    void operationsOfBothVersions() throws IOException, InterruptedException {
        assumeTrue(version.compareTo(EarlierVersion.THIRD) >= 0, "it has no operations");
        Path data = folder.resolve("operations");
        String port = "--port=" + CulverProcess.freePort();
        String[] serve = {"serve", "--data=" + data, port, "--insecure-plaintext-login"};
        try (var server = startEarlier(serve);
                AdministrationClient client = AdministrationClient.open(data)) {
            client.run(AddAccounts.of(new LoginName("ada"), Secret.of("first")));
            assertTrue(client.run(new ShowCluster()).store().responds());
            var _ = server.stop();
        }
        try (var _ = CulverProcess.start(serve)) {
            assertEquals(List.of("ada"), runEarlier(data, "account", "list"));
            runEarlier(data, "administrator", "add", "boss");
            assertTrue(runEarlier(data, "cluster", "status").contains("store embedded: responds"));
        } // The earlier server skips the checksums of stored records.
        try (var _ = startEarlier(serve)) {
            assertTrue(runEarlier(data, "administrator", "list").getFirst().contains("boss"));
        }
    }

    /** Runs a command that must succeed, and returns the lines that it prints. */
    private List<String> runEarlier(Path data, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(version.checkout().resolve("culver").toString());
        command.addAll(List.of(arguments));
        command.add("--data=" + data);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader reader = process.inputReader()) {
            List<String> lines = reader.lines().toList();
            assertEquals(0, process.waitFor(), () -> command + ": " + lines);
            return lines;
        }
    }

    private CulverProcess startEarlier(String... arguments)
            throws IOException, InterruptedException {
        return CulverProcess.startIn(version.checkout(), arguments);
    }

    private Stream<DynamicTest> sessions(
            String keyspace, Cluster.Program mailboxNode, Cluster.Program others, Path frontEnd)
            throws IOException, InterruptedException {
        int mailbox = CulverProcess.freePort();
        int imap = CulverProcess.freePort();
        var cluster =
                new Cluster(folder, CassandraNode.shared(), keyspace + "_" + version.commit());
        clusters.add(cluster);
        cluster.use(mailboxNode);
        var _ = cluster.startMailbox(mailbox);
        cluster.use(others);
        var _ = cluster.startSearch(mailbox);
        var _ = cluster.startFrontend(mailbox, imap);
        var host = new ProcessHost(Cluster.data(folder, "mailbox", mailbox, 0), imap);
        Path earlier = version.checkout();
        return Transcripts.in(frontEnd, host)
                .filter(test -> isCommon(test.getDisplayName(), earlier));
    }

    /** Whether both versions behave as the transcript says. */
    private boolean isCommon(String transcript, Path earlier) {
        return (version.compareTo(EarlierVersion.THIRD) >= 0 || !CHANGED.contains(transcript))
                && Files.exists(earlier.resolve("transcripts").resolve(transcript));
    }
}
