package io.culver.faults.nemesis;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
 * Upgrades a cluster of the last release during a storm. A front end comes first, as Helm replaces
 * all roles at once. Each test is a station, and continues where the one before it has ended.
 */
@Proof
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeFrom07IT {
    private static final Optional<Path> THIS_VERSION = Optional.empty();
    private static final EarlierVersion VERSION = EarlierVersion.SEVENTH;

    private Path release;
    private UpgradedCluster cluster;
    private UpgradeStorm storm;
    private UpgradeCommands commands;
    private SessionsInTheLog sessions;
    private MixedTranscripts transcripts;

    @BeforeAll
    void startTheEarlierRelease(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException, InterruptedException {
        System.out.println("The logs of the processes are in " + folder);
        release = VERSION.checkout();
        cluster = new UpgradedCluster(VERSION, folder);
        cluster.start();
        transcripts = new MixedTranscripts(release, cluster);
        storm = UpgradeStorm.begin(cluster);
        commands = new UpgradeCommands(VERSION, cluster.mailboxes.getLast(), folder);
        sessions = new SessionsInTheLog(cluster, cluster.mailboxes.getLast());
    }

    @AfterAll
    void stop() {
        if (storm != null) {
            storm.end();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @TestFactory
    @Order(1)
    Stream<DynamicTest> aNewFrontEndWorksAtEarlierMailboxNodes() throws Exception {
        storm.replace(cluster.searches.getLast(), THIS_VERSION);
        storm.replace(cluster.frontends.getLast(), THIS_VERSION);
        return transcripts.atNewFrontEnd(cluster.frontends.getLast());
    }

    @Test
    @Order(2)
    void commandsWorkWhileOneMailboxNodeIsNew() throws Exception {
        storm.replace(cluster.mailboxes.getLast(), THIS_VERSION);
        commands.assertEachWorksBeside(cluster.mailboxes.getFirst());
    }

    @Test
    @Order(3)
    void theEarlierNodeReadsSessionsInTheLog() throws Exception {
        sessions.write();
        sessions.readAndChangeAt(cluster.mailboxes.getFirst());
    }

    @Test
    @Order(4)
    void theSessionsAreKeptWhenBothMailboxNodesAreNew() throws Exception {
        storm.replace(cluster.mailboxes.getFirst(), THIS_VERSION);
        sessions.assertAllAreKept();
    }

    @Test
    @Order(5)
    void theEarlierCommandLineWorks() throws Exception {
        commands.assertEarlierCommandLineWorks();
    }

    @TestFactory
    @Order(6)
    Stream<DynamicTest> theEarlierFrontEndMatchesItsTranscripts() throws IOException {
        return transcripts.atEarlierFrontEnd(cluster.frontends.getFirst());
    }

    @TestFactory
    @Order(7)
    Stream<DynamicTest> theEarlierFrontEndsOfOtherProtocolsWork() {
        return new OtherProtocols(cluster).tests();
    }

    @Test
    @Order(8)
    void aMailboxNodeGoesBackAndForwardAgain() throws Exception {
        storm.replace(cluster.mailboxes.getFirst(), Optional.of(release));
        storm.replace(cluster.mailboxes.getFirst(), THIS_VERSION);
    }

    @Test
    @Order(9)
    void theStormSawNoRefusalAndNoViolationWhenAllRolesAreNew() throws Exception {
        for (List<ClusterProcess> role : List.of(cluster.searches, cluster.frontends)) {
            storm.replace(role.getFirst(), THIS_VERSION);
        }
        storm.endAndCheck();
    }
}
