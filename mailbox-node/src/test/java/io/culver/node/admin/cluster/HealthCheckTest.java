package io.culver.node.admin.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.handover.Roster;
import io.culver.model.Version;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.node.admin.cluster.Health.Verdict;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.Surroundings;
import io.culver.proto.routing.Nodes;
import io.culver.storage.StoreLayout;
import io.culver.storage.StoreRisk;
import io.culver.storage.WriteCondition;
import io.culver.testkit.ManualClock;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealthCheckTest {
    private final ManualClock clock = new ManualClock();
    private final Roster roster = new Roster("mailbox", clock);
    private final Map<String, Integer> expected = new HashMap<>(Map.of("lmtp", 1));
    private final ManagedChannel channel = InProcessChannelBuilder.forName("unused").build();
    private final Nodes one = Nodes.one(channel);
    private final AtomicBoolean responds = new AtomicBoolean(true);
    private final List<StoreRisk> risks = new ArrayList<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private WriteCondition writes = WriteCondition.SOUND;
    private final Surroundings process =
            new Surroundings(
                    Path.of(""),
                    () -> channel,
                    one,
                    Optional.of(one),
                    new Sensors(
                            Optional.of(roster),
                            Optional.empty(),
                            () -> expected,
                            List::of,
                            PrivateNetworks.loopback()));
    private final HealthCheck check =
            new HealthCheck(
                    new Symptoms(process, this::layout, List::of, () -> false, List::of, List::of),
                    DiskSymptoms.of(() -> writes, meters),
                    new StoreWatch(responds::get, Runnable::run, clock),
                    () -> false,
                    () -> false,
                    clock);

    private StoreLayout layout() {
        return new StoreLayout(
                StoreLayout.Kind.MEMORY, "", List.of(), Optional.empty(), Optional.empty(), risks);
    }

    private static Roster.Member member(String role, String name) {
        return new Roster.Member(role, name, name, Optional.of(Version.OWN));
    }

    @BeforeEach
    void connect() {
        Stream.of("mailbox", "search", "lmtp", "frontend-imap")
                .forEach(it -> roster.add(member(it, it)));
        roster.add(member("lmtp", "second"));
        clock.advance(Roster.DISCOVERY);
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
    }

    private void assertSays(Verdict verdict, String... faults) {
        Health health = check.now();
        assertEquals(
                List.of(faults), health.faults().stream().map(Health.Shortfall::line).toList());
        assertEquals(verdict, health.verdict());
    }

    @Test
    void namesWhatCannotBeWrittenAndStaysReady() {
        writes = new WriteCondition(Optional.of("Disk quota exceeded"), false, true);
        assertDegraded(
                "store: cannot write (Disk quota exceeded); changes fail, and new mail waits");
        assertTakesNoMail();

        writes = new WriteCondition(Optional.empty(), true, false);
        assertDegraded("store: its disk is full; new mail waits");
        assertTakesNoMail();

        writes = new WriteCondition(Optional.empty(), false, true);
        assertDegraded("store: a write has failed in the last minute");
        assertEquals(1, meters.get("culver_store_accepts_mail").gauge().value());
        assertEquals(Optional.empty(), check.outage().refusal());

        writes = WriteCondition.SOUND;
        assertSays(Verdict.OK);
    }

    private void assertTakesNoMail() {
        Health health = check.now();
        assertEquals("DEGRADED: users are served, but the store takes no new mail", health.line());
        assertEquals(Optional.of(health.symptoms().getFirst().line()), check.outage().refusal());
        assertEquals(0, meters.get("culver_store_accepts_mail").gauge().value());
    }

    private void assertDegraded(String symptom) {
        Health health = check.now();
        assertEquals(Verdict.DEGRADED, health.verdict());
        assertEquals(List.of(symptom), health.symptoms().stream().map(Symptom::line).toList());
        assertTrue(check.isReady(Optional.empty()));
    }

    @Test
    void oneLostProcessDegradesAndTheLastOneIsAnOutage() {
        assertSays(Verdict.OK);
        Instant time = clock.instant();
        roster.remove(member("lmtp", "second"));
        clock.advance(Duration.ofMinutes(1));
        assertSays(Verdict.DEGRADED, "lmtp: 1 of 2 since " + time + "; lost: second");
        roster.leave("lmtp");
        assertSays(Verdict.DOWN, "lmtp: 0 of 1 since " + time + "; lost: second");
    }

    @Test
    void aRiskOfTheStoreDegradesAndIsNamed() {
        risks.add(new StoreRisk(StoreRisk.Kind.UNFIT_NODE, "c1:9042"));
        risks.add(new StoreRisk(StoreRisk.Kind.VITAL_RACK, "west"));

        assertSays(Verdict.DEGRADED);
        assertEquals(
                List.of(
                        "cassandra node c1:9042: its release or a setting can lose mail; the log says which",
                        "cassandra rack west: its loss would stop mail; use three replicas in three racks"),
                check.now().riskLines());
    }

    @Test
    void aProcessThatNeverStartedIsMissing() {
        expected.put("search", 2);
        assertSays(Verdict.DEGRADED, "search: 1 of 2");
    }

    @Test
    void aNodeThatNobodyFindsStillKnowsSinceWhenTheStoreIsAway() {
        roster.members().forEach(roster::remove);
        assertEquals(Verdict.UNKNOWN, check.now().verdict());
        Instant time = clock.instant();
        responds.set(false);
        assertFalse(check.isReady(Optional.empty()));
        clock.advance(Duration.ofMinutes(1));
        assertSays(Verdict.DOWN, "store: does not respond since " + time);
    }
}
