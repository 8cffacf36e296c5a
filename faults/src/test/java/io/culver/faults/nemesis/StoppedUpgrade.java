package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a cluster that is too old for a rolling upgrade: its mailbox nodes stop first. Its other
 * processes and its command line must then work with the new nodes. Each test continues where the
 * one before it has ended.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class StoppedUpgrade {
    private static final Optional<Path> THIS_VERSION = Optional.empty();

    private final EarlierVersion version;
    private UpgradedCluster cluster;
    private UpgradeCommands commands;
    private MixedTranscripts transcripts;
    private SessionsInTheLog sessions;

    StoppedUpgrade(EarlierVersion version) {
        this.version = version;
    }

    @BeforeAll
    void replaceTheMailboxNodes(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException, InterruptedException {
        System.out.println("The logs of the processes are in " + folder);
        cluster = new UpgradedCluster(version, folder);
        cluster.start();
        commands = new UpgradeCommands(version, cluster.mailboxes.getLast(), folder);
        transcripts = new MixedTranscripts(version, version.checkout(), cluster);
        sessions = new SessionsInTheLog(version, cluster, cluster.mailboxes.getLast());

        cluster.mailboxes.forEach(ClusterProcess::stop);
        for (ClusterProcess node : cluster.mailboxes) {
            node.use(THIS_VERSION);
            node.launch();
            node.await();
        }
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void theLogRecordsTheSessionsOfBothVersions() throws Exception {
        sessions.write();
        sessions.readAndChangeAt(cluster.mailboxes.getFirst());
        sessions.assertAllAreKept();
    }

    @Test
    @Order(2)
    void theEarlierCommandLineWorks() throws Exception {
        commands.assertEarlierCommandLineWorks();
    }

    @TestFactory
    @Order(3)
    Stream<DynamicTest> theEarlierFrontEndMatchesItsTranscripts() throws IOException {
        return transcripts.atEarlierFrontEnd(cluster.frontends.getFirst());
    }

    @TestFactory
    @Order(4)
    Stream<DynamicTest> theEarlierFrontEndsOfOtherProtocolsWork() {
        return new OtherProtocols(cluster).of(version);
    }

    @Test
    @Order(5)
    void aStormSeesNoRefusalAndNoViolationWhileOtherRolesAreReplaced() throws Exception {
        UpgradeStorm storm = UpgradeStorm.begin(cluster);
        try {
            storm.replace(cluster.searches.getFirst(), THIS_VERSION);
            storm.replace(cluster.frontends.getFirst(), THIS_VERSION);
            storm.endAndCheck();
        } finally {
            storm.end();
        }
    }
}
