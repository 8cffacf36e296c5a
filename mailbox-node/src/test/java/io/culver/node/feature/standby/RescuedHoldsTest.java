package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterAction;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.standby.follower.FormerSites;
import io.culver.node.feature.standby.follower.SiteErasure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Legal holds of a lost primary. Its standby has stopped following before each test. */
@Tag("slow")
class RescuedHoldsTest {
    private static final AccountId ADA = FollowedPrimary.ADA;
    private static final AccountId BOB = FollowedPrimary.BOB;
    private static final LoginName ADAS = new LoginName("ada");

    private HoldPair pair;

    @BeforeEach
    void addAda(@TempDir Path folder) {
        pair = new HoldPair(folder, HoldMutant.NONE);
        primary().add(ADA, "ada");
        primary().deliver(ADA, "first");
        primary().expunge(ADA, _ -> true);
        pair.join();
        pair.settle();
        pair.standby.site.asStandby.setPaused(true);
    }

    @AfterEach
    void close() {
        pair.close();
    }

    private SimulatedSite primary() {
        return pair.primary.site;
    }

    private void rescueSilently() {
        List<String> commands = new ArrayList<>();
        assertEquals(List.of(), primary().rescue(commands::add).outcomes());
        assertEquals(List.of(), commands);
    }

    @Test
    void bringsAHoldWithItsActionsOnceAndKeepsALaterRelease() {
        pair.primary.hold("ada");
        primary().deliver(ADA, "lost");
        primary().expunge(ADA, _ -> true);
        pair.force();
        rescueSilently();
        rescueSilently();
        HoldStore store = pair.primary.holds.store();
        Matter matter = store.matters().find(new MatterName("ada")).orElseThrow();
        assertEquals(
                List.of(
                        MatterAction.Kind.PLACED,
                        MatterAction.Kind.ARRIVED,
                        MatterAction.Kind.FORKED),
                store.actions(matter).all().stream().map(MatterAction::kind).sorted().toList());
        pair.primary.release("ada");
        rescueSilently();
        assertTrue(store.holdsOf(ADA).getFirst().released().isPresent());
    }

    @Test
    void bringsAnErasedAccountThatOnlyTheLostPrimaryHad() {
        primary().add(BOB, "bob");
        primary().deliver(BOB, "lost");
        pair.primary.hold("bob");
        pair.primary.deleteNow("bob");
        pair.force();
        rescueSilently();
        rescueSilently();
        pair.join();
        pair.settle();
        pair.jump(400);
        assertEquals(Set.of("lost"), pair.primary.export("bob"));
        assertEquals(
                List.of(ADAS), primary().accounts().stream().map(DirectoryEntry::login).toList());
        assertEquals(List.of(), pair.leftOut());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bringsBackWhatWasErasedHereWithoutTheHold(boolean isRemoved) {
        pair.primary.hold("ada");
        pair.force();
        pair.primary.deleteNow("ada");
        if (isRemoved) {
            var _ =
                    new SiteErasure(primary().node, true, true, _ -> false)
                            .erase(ADAS, Optional.empty());
        }
        assertEquals(Set.of(), pair.primary.stored(ADA));
        rescueSilently();
        assertEquals(Set.of("first"), pair.primary.export("ada"));
        assertEquals(List.of(), primary().accounts());
    }

    @Test
    void packsTheForkOfAnErasedAccount() {
        pair.primary.hold("ada");
        primary().deliver(ADA, "only there");
        primary().expunge(ADA, _ -> true);
        pair.primary.deleteNow("ada");
        pair.jump(1);
        pair.force();
        assertEquals(List.of(), primary().rescue());
        pair.join();
        pair.settle();
        assertThrows(MailException.class, () -> pair.standby.reinit(Optional.empty(), false));
        pair.standby.reinit(Optional.empty(), true);
        pair.settle();
        assertTrue(pair.standby.hasPacked("only there"));
        assertEquals(List.of(), pair.leftOut());
    }

    @Test
    void aDamagedHoldKeepsTheAccountHereToo() {
        pair.primary.hold("ada");
        Registry.Row row = pair.dropHold(ADA);
        assertTrue(
                primary()
                        .raw
                        .accounts()
                        .registry()
                        .add(
                                new Registry.Row(
                                        row.section(), row.name(), Octets.wrap(new byte[] {1}))));
        pair.force();
        rescueSilently();
        assertTrue(pair.primary.keeps(ADA));
    }

    @Test
    void aSiteThatWasGivenUpKeepsItsForkAndCannotFollow() {
        pair.primary.hold("ada");
        primary().deliver(ADA, "lost");
        primary().expunge(ADA, _ -> true);
        pair.force();
        new FormerSites(primary().node).fence();
        pair.giveUp();
        pair.jump(400);
        assertThrows(MailException.class, pair::join);
        assertEquals(Set.of("first", "lost"), pair.standby.stored(ADA));
    }

    @Test
    void anExportSaysThatTheLostPrimaryMayHaveMore() {
        primary().add(BOB, "bob");
        pair.primary.hold("ada");
        pair.primary.hold("bob");
        pair.standby.site.asStandby.setPaused(false);
        pair.settle();
        assertTrue(pair.primary.exported("ada").complete());
        primary().deliver(ADA, "lost");
        primary().expunge(ADA, _ -> true);
        pair.force();
        assertFalse(pair.primary.exported("bob").complete());

        rescueSilently();
        assertFalse(pair.primary.exported("ada").complete());
        assertTrue(pair.primary.exported("bob").complete());
    }
}
