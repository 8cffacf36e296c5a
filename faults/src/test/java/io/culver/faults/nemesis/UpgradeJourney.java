package io.culver.faults.nemesis;

import io.culver.standalone.whole.ProcessHost;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.transcript.CoveringTranscripts;
import io.culver.testkit.transcript.Transcripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
 * Upgrades one cluster of an earlier release during a storm, as docs/operating/upgrading.md says.
 * Each test is a station, and continues where the one before it has ended.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class UpgradeJourney {
    private static final Optional<Path> THIS_VERSION = Optional.empty();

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

    /**
     * Transcripts in which a new mailbox takes a vacant special use. Mailbox nodes decide that,
     * since 0.6.
     */
    private static final Set<String> WITH_VACANT_USE =
            Set.of(
                    "appendlimit/announced-and-enforced.imap",
                    "base/denormalized-names.imap",
                    "base/names-in-utf7-and-utf8.imap",
                    "programs/horde.imap",
                    "programs/roundcube.imap",
                    "utf8/names-in-both-forms.imap");

    private static final Path TRANSCRIPTS = Path.of("../frontend-imap/src/test/transcripts");

    private final EarlierVersion version;
    private Path release;
    private UpgradedCluster cluster;
    private UpgradeStorm storm;
    private UpgradeCommands commands;
    private SessionsInTheLog sessions;

    UpgradeJourney(EarlierVersion version) {
        this.version = version;
    }

    @BeforeAll
    void startTheEarlierRelease(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException, InterruptedException {
        System.out.println("The logs of the processes are in " + folder);
        release = version.checkout();
        cluster = new UpgradedCluster(version, folder);
        cluster.start();
        storm = UpgradeStorm.begin(cluster);
        commands = new UpgradeCommands(version, cluster.mailboxes.getLast(), folder);
        sessions = new SessionsInTheLog(version, cluster, cluster.mailboxes.getLast());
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

    /** Helm and GitOps replace all roles at once. That is promised only from the last release. */
    private boolean takesAnyOrder() {
        return version == EarlierVersion.last();
    }

    @TestFactory
    @Order(1)
    Stream<DynamicTest> aNewFrontEndWorksAtEarlierMailboxNodes() throws Exception {
        if (!takesAnyOrder()) {
            return Stream.empty();
        }
        storm.replace(cluster.searches.getLast(), THIS_VERSION);
        storm.replace(cluster.frontends.getLast(), THIS_VERSION);
        return transcripts(
                TRANSCRIPTS, release.resolve("transcripts"), cluster.frontends.getLast());
    }

    @Test
    @Order(2)
    void commandsWaitWhileOneMailboxNodeIsNew() throws Exception {
        storm.replace(cluster.mailboxes.getLast(), THIS_VERSION);
        commands.assertEachWaitsForItsRelease(cluster.mailboxes.getFirst());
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
        return transcripts(
                release.resolve("transcripts"), TRANSCRIPTS, cluster.frontends.getFirst());
    }

    @TestFactory
    @Order(7)
    Stream<DynamicTest> theEarlierFrontEndsOfOtherProtocolsWork() {
        return new OtherProtocols(cluster).of(version);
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
            if (!takesAnyOrder()) {
                storm.replace(role.getLast(), THIS_VERSION);
            }
        }
        storm.endAndCheck();
    }

    private Stream<DynamicTest> transcripts(
            Path ofFrontEnd, Path ofMailboxNodes, ClusterProcess frontend) throws IOException {
        var host = new ProcessHost(cluster.mailboxes.getFirst().data(), frontend.port());
        Stream<DynamicTest> common =
                CoveringTranscripts.in(ofFrontEnd, host)
                        .filter(it -> isCommon(it.getDisplayName()));
        if (version != EarlierVersion.last()) {
            return common; // its transcripts differ from today's in other lines, too
        }
        return Stream.concat(
                common,
                Transcripts.in(ofMailboxNodes, host)
                        .filter(it -> WITH_VACANT_USE.contains(it.getDisplayName())));
    }

    /** Whether both versions behave as the transcript says. */
    private boolean isCommon(String transcript) {
        boolean hasChanged = version.isBefore(EarlierVersion.THIRD) && CHANGED.contains(transcript);
        return !hasChanged
                && !WITH_VACANT_USE.contains(transcript)
                && Files.exists(release.resolve("transcripts").resolve(transcript));
    }
}
