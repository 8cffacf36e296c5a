package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.faults.history.Event;
import io.culver.faults.invariant.Checker;
import io.culver.faults.invariant.Verdict;
import io.culver.faults.storm.StormSetting;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.hold.AddHold;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Storms on a cluster whose processes run different versions. */
class UpgradeIT {
    private static final ClusterSetting SIZE = new ClusterSetting(1, 2, 2, 2, true);
    private static final int USERS = 4;
    private static final int OPERATIONS = ProofSize.of(1_000, 3_000);

    /** The time within which a session in IDLE must be notified. Small proofs assert none. */
    private static final Duration PUSH = ProofSize.of(Duration.ofDays(1), Duration.ofSeconds(2));

    private static final Duration LIMIT = Duration.ofMinutes(30);

    /** Sessions create mailboxes that exist, and name some that do not. */
    private static final Set<String> EXPECTED = Set.of("ALREADYEXISTS", "NONEXISTENT");

    @TempDir private Path folder;

    @Test
    @Proof(group = ProofGroup.ALWAYS, minutes = 5)
    void clientsOfTheLastReleaseAndOfThisVersionSeeTheSame() throws Exception {
        clientsOfBothVersionsSeeTheSame(EarlierVersion.last());
    }

    @Test
    @Proof(group = ProofGroup.ALWAYS, minutes = 5)
    void aRollingUpgradeFromTheLastReleaseRefusesNothing() throws Exception {
        aRollingUpgradeRefusesNothing(EarlierVersion.last());
    }

    static Stream<EarlierVersion> olderVersions() {
        return Stream.of(EarlierVersion.values()).filter(it -> it != EarlierVersion.last());
    }

    @ParameterizedTest
    @MethodSource("olderVersions")
    @Proof(group = ProofGroup.HALFWAY, minutes = 15)
    void clientsOfBothVersionsSeeTheSame(EarlierVersion version) throws Exception {
        List<String> earlier = List.of("mailbox 1", "search 1", "frontend-imap 1");
        Queue<Event> history = new ConcurrentLinkedQueue<>();
        try (StormCluster cluster = start(version, earlier)) {
            new StormRun(cluster, setting(cluster, OPERATIONS), Duration.ZERO, history::add)
                    .repeat(List.of(), Duration.ZERO);
            assertNoHoldIsPlaced(cluster);
        }
        check(List.copyOf(history));
    }

    /** The earlier node would sweep. */
    private static void assertNoHoldIsPlaced(StormCluster cluster) {
        AddHold hold = AddHold.of("order-17", new LoginName(StormSetting.user(0)));
        try (AdministrationClient later =
                AdministrationClient.open(cluster.mailboxes().getLast().data())) {
            MailException refusal = assertThrows(MailException.class, () -> later.run(hold));
            assertTrue(
                    String.valueOf(refusal.getMessage()).contains("must wait until mailbox node"),
                    refusal::getMessage);
        }
    }

    /** In the order of docs/operating/upgrading.md: mailbox nodes, search nodes, front ends. */
    @ParameterizedTest
    @MethodSource("olderVersions")
    @Proof(group = ProofGroup.UPGRADES, minutes = 15)
    void aRollingUpgradeRefusesNothing(EarlierVersion version) throws Exception {
        List<String> all =
                Stream.of("mailbox", "search", "frontend-imap")
                        .flatMap(role -> Stream.of(role + " 1", role + " 2"))
                        .toList();
        Queue<Event> history = new ConcurrentLinkedQueue<>();
        try (StormCluster cluster = start(version, all)) {
            cluster.members().forEach(process -> process.use(Optional.empty()));
            new StormRun(
                            cluster,
                            setting(cluster, Long.MAX_VALUE),
                            Duration.ofSeconds(10),
                            history::add)
                    .once(List.of(Fault.F7), Duration.ofSeconds(10));
        }
        check(List.copyOf(history));
    }

    private StormCluster start(EarlierVersion version, List<String> earlier)
            throws IOException, InterruptedException {
        Path checkout = version.checkout();
        Map<String, Path> checkouts =
                earlier.stream().collect(Collectors.toMap(Function.identity(), _ -> checkout));
        StormCluster cluster = StormCluster.start(SIZE, List.of(), folder, checkouts);
        cluster.addAccounts(USERS);
        return cluster;
    }

    private static StormSetting setting(StormCluster cluster, long operations) {
        return new StormSetting(
                cluster.endpoints(),
                false,
                USERS,
                4,
                operations,
                LIMIT,
                Duration.ofMillis(200),
                Duration.ofSeconds(4),
                Duration.ofSeconds(60),
                Duration.ofSeconds(2),
                42,
                StormCluster.PASSWORD);
    }

    private static void check(List<Event> history) {
        Verdict verdict = Checker.check(history, PUSH);
        var report = new StormReport(history, verdict);
        String text = report.summary() + report.details();
        System.out.println(text);
        assertEquals(0, verdict.total(), text);
        assertEquals(List.of(), history.stream().filter(UpgradeIT::isFailure).toList(), text);
        assertTrue(report.acknowledged() > ProofSize.of(0, OPERATIONS / 2), text);
    }

    /** A command that the cluster should have answered with OK. */
    private static boolean isFailure(Event event) {
        return switch (event.outcome()) {
            case OK -> false;
            case NO -> !EXPECTED.contains(ErrorCodes.code(event));
            case INFO -> !ErrorCodes.isAfterBye(event) && !ErrorCodes.hasNoGreeting(event);
        };
    }
}
