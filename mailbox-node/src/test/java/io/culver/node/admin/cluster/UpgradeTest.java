package io.culver.node.admin.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.culver.mailbox.handover.Roster;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Release;
import io.culver.model.Version;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.Surroundings;
import io.culver.proto.routing.Nodes;
import io.culver.storage.StoreMarks;
import io.culver.testkit.ManualClock;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which processes hold up the end of a rollback. */
class UpgradeTest {
    private final ManualClock clock = new ManualClock();
    private final Roster roster = new Roster("own", clock);
    private final StoreMarks marks = MemoryStore.open().marks();
    private final ManagedChannel search = InProcessChannelBuilder.forName("unused").build();
    private final Upgrade upgrade =
            new Upgrade(
                    marks,
                    new Others(),
                    new Surroundings(
                            Path.of(""),
                            () -> fail("no call is made"),
                            Nodes.one(search),
                            Optional.empty(),
                            new Sensors(
                                    Optional.of(roster),
                                    Optional.empty(),
                                    Map::of,
                                    List::of,
                                    PrivateNetworks.loopback())),
                    new Others());
    private boolean hangs;

    private final class Others implements Peers, Upgrade.OtherSite {
        @Override
        public Map<String, Optional<List<String>>> masterKeys() {
            return Map.of("other:7100", hangs ? Optional.empty() : Optional.of(List.of()));
        }

        @Override
        public boolean belongsElsewhere(AccountId account) {
            return false;
        }

        @Override
        public void announce(AccountId account, ModSeq seq) {}

        @Override
        public boolean sweep(AccountId account) {
            return false;
        }

        @Override
        public void onMove(Runnable listener) {}

        @Override
        public Optional<String> obstacle() {
            return Optional.empty();
        }

        @Override
        public void awaitReport() {}
    }

    @BeforeEach
    void startOnAStoreOf07() {
        marks.lowerTo(Release.V0_7);
        roster.add(new Roster.Member("mailbox", "own", "own", Optional.of(Version.OWN)));
    }

    @AfterEach
    void close() {
        search.shutdownNow();
    }

    private Roster.Member connect(String role, String version) {
        clock.advance(Roster.DISCOVERY);
        var member =
                new Roster.Member(role, "host-1", role, Optional.of(new Version(version, "0")));
        roster.add(member);
        return member;
    }

    private void assertRefused(String reason) {
        String text =
                String.valueOf(
                        assertThrows(MailException.class, upgrade::finalizeNow).getMessage());
        assertTrue(text.contains(reason), text);
        assertEquals(Release.V0_7, marks.release());
    }

    @ParameterizedTest
    @ValueSource(strings = {"mailbox", "search", "frontend-imap", "lmtp", "frontend-http"})
    void waitsForAnOlderProcessOfAnyRoleUntilItHasEnded(String role) {
        Roster.Member older = connect(role, "0.7.0");
        roster.leave(older.instance());
        assertRefused(role + " host-1 runs 0.7.0");

        roster.remove(older);

        assertTrue(upgrade.finalizeNow());
        assertEquals(Release.latest(), marks.release());
        assertFalse(upgrade.finalizeNow());
    }

    @Test
    void waitsUntilAllProcessesHaveFoundTheNode() {
        assertRefused("has just started");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mailbox", "search"})
    void waitsForANodeThatHasVanishedUntilItIsBack(String role) {
        roster.remove(connect(role, "0.7.0"));
        assertRefused(role + " node host-1 has vanished");

        var _ = connect(role, "0.8.0");

        assertTrue(upgrade.finalizeNow());
    }

    @Test
    void aFrontEndThatHasVanishedHoldsNothingUp() {
        roster.remove(connect("lmtp", "0.7.0"));

        assertTrue(upgrade.finalizeNow());
    }

    @Test
    void waitsForANodeThatHangsButStillCountsAsReady() {
        var _ = connect("mailbox", "0.8.0");
        hangs = true;

        assertRefused("mailbox node other:7100 does not answer");
    }
}
