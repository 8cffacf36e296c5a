package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.StoredCredential;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.node.feature.hold.ReleaseHold;
import io.culver.node.feature.hold.ShowHold;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.standby.follower.SiteErasure;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.store.HoldRows;
import io.culver.node.frame.api.Caller;
import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Legal holds at a standby. */
@Tag("slow")
class ShippedHoldsTest {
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
    }

    @AfterEach
    void close() {
        pair.close();
    }

    private SimulatedSite primary() {
        return pair.primary.site;
    }

    private SimulatedSite standby() {
        return pair.standby.site;
    }

    private void joinAndHold() {
        pair.join();
        pair.settle();
        assertEquals(List.of(), pair.primary.hold("ada"));
    }

    private static void assertRefused(String words, Executable command) {
        String text = String.valueOf(assertThrows(RuntimeException.class, command).getMessage());
        assertTrue(text.contains(words), text);
    }

    private void withholdRows() {
        standby().onLink =
                (name, arguments, call) -> {
                    if (name.equals("Primary.row")
                            && HoldRows.isSecret((RecordKey) arguments.getFirst())) {
                        throw new MailException(MailError.CORRUPTION, "damaged");
                    }
                    return call.get();
                };
    }

    @Test
    void shipsTheLastMailOfAnErasedAccountAndKeepsItsCredentials() {
        var credential = new StoredCredential("app", Octets.wrap(new byte[] {1}));
        assertTrue(primary().core.accounts().store().credentials().add(ADA, credential));
        joinAndHold();
        assertTrue(standby().raw.marks().hasHolds());
        primary().deliver(ADA, "last");
        pair.primary.deleteNow("ada");
        pair.settle();
        assertEquals(1, standby().raw.accounts().credentials().list(ADA).size());
        assertSameSummary();
        pair.jump(400);
        assertSameSummary();
        assertEquals(Set.of("first", "last"), pair.standby.stored(ADA));
    }

    private void assertSameSummary() {
        assertEquals(
                List.of(),
                standby()
                        .node
                        .primary()
                        .compare(List.of(standby().node.records().summary(RecordKey.of(ADA)))));
    }

    @Test
    void aForcedPromotionEndsRequestsThatMayHaveBeenWithdrawn() {
        joinAndHold();
        assertRefused("waits", () -> pair.primary.run(ReleaseHold.of("ada"), Caller.OPERATOR));
        var show = new ShowHold(new MatterName("ada"));
        pair.switchOver();
        pair.settle();
        assertEquals(1, pair.primary.run(show, Caller.OPERATOR).requests().size());
        pair.force();
        assertEquals(List.of(), pair.primary.run(show, Caller.OPERATOR).requests());
    }

    @Test
    void aLateStandbyCopiesAnErasedAccountThatNobodyElseFinds() {
        pair.primary.hold("ada");
        pair.primary.deleteNow("ada");
        pair.jump(1_000);
        pair.join();
        pair.settle();
        pair.force();
        pair.giveUp();
        pair.jump(100);
        assertEquals(Set.of("first"), pair.primary.export("ada"));
        RestoreSite.Progress restored =
                pair.primary.run(
                        new RestoreSite(Instant.EPOCH.minusSeconds(1), false),
                        HoldDesk.ADMINISTRATOR);
        assertEquals(0, restored.undeleted() + restored.failed());
        var erase = new EraseAccount(ADAS, Optional.empty());
        assertRefused("No deleted account", () -> pair.primary.run(erase, HoldDesk.ADMINISTRATOR));
        assertRefused("under legal hold", () -> pair.primary.run(erase, Caller.OPERATOR));
    }

    @Test
    void aRowThatDoesNotArriveStopsTheTimeAndIsNotNamed() {
        pair.join();
        pair.settle();
        withholdRows();
        assertTrue(pair.primary.hold("ada").getFirst().contains("does not have the hold"));
        assertTrue(pair.standby.keeps(ADA));
        Optional<Instant> complete = standby().here.rows().completeness().time();
        pair.count(40);
        assertEquals(complete, standby().here.rows().completeness().time());
        assertEquals(List.of(), pair.leftOut());
        assertTrue(pair.standby.keeps(ADA));
    }

    @Test
    void countsFromWhenItSawTheRelease() {
        joinAndHold();
        pair.jump(100);
        standby().asStandby.setPaused(true);
        pair.primary.release("ada");
        pair.count(20);
        standby().asStandby.setPaused(false);
        pair.count(29);
        assertFalse(pair.primary.keeps(ADA));
        assertEquals(Set.of("first"), pair.standby.stored(ADA));
        pair.count(1);
        assertEquals(Set.of(), pair.standby.stored(ADA));
    }

    @Test
    void countsForADroppedRowAcrossAPromotionAndAWrongClock() {
        joinAndHold();
        pair.count(31);
        pair.jump(100);
        pair.dropHold(ADA);
        pair.count(10);
        pair.force();
        pair.giveUp();
        pair.jump(40);
        pair.count(19);
        assertEquals(Set.of("first"), pair.primary.stored(ADA));
        pair.count(1);
        assertEquals(Set.of(), pair.primary.stored(ADA));
    }

    @Test
    void aDamagedCountBeginsAgain() {
        joinAndHold();
        pair.dropHold(ADA);
        pair.count(29);
        Registry rows = standby().raw.accounts().registry();
        assertTrue(
                rows.replace(
                        rows.find(CoreSections.LINGERING_HOLD.of(ADA).text(), ADA.toString())
                                .orElseThrow(),
                        Octets.wrap(new byte[] {1})));
        pair.count(29);
        assertTrue(pair.standby.keeps(ADA));
        pair.count(1);
        assertFalse(pair.standby.keeps(ADA));
    }

    /** The nodes of a primary of 0.7 read it before each new hold. */
    @Test
    void theStoredReportSaysThatTheStandbyObeysHolds() {
        pair.join();
        pair.settle();

        assertTrue(primary().here.rows().standbyReport().obeysHolds());
    }

    @Test
    void aStandbyThatIsTooOldCannotJoin() {
        standby().release = Release.V0_6.number();

        assertRefused("upgrade the standby", pair::join);
    }

    @Test
    void refusesToEraseAndToDiscard() {
        joinAndHold();
        assertRefused("needs --keep", () -> pair.standby.reinit(Optional.of("ada"), false));
        pair.primary.deleteNow("ada");
        assertRefused(
                "under legal hold",
                () ->
                        new SiteErasure(standby().node, true, true, _ -> false)
                                .erase(ADAS, Optional.empty()));
    }

    @Test
    void aHoldOvertakesADiscard() {
        pair.join();
        pair.settle();
        primary().node.owners().retention().dropPast(ADA);
        pair.standby.reinit(Optional.of("ada"), false);
        pair.primary.hold("ada");
        pair.settle();
        assertEquals(Set.of("first"), pair.standby.stored(ADA));
        assertEquals(List.of(), pair.leftOut());
    }

    @Test
    void followsAPastThatWasHalfSweptBeforeTheHold() {
        primary().add(BOB, "bob");
        for (int i = 0; i <= SiteLimits.MISSING; i++) {
            primary().deliver(BOB, "swept " + i);
        }
        List<EmailId> swept =
                NewContents.of(primary().state(BOB)).stream().mapToObj(EmailId::new).toList();
        primary().expunge(BOB, _ -> true);
        primary().deliver(BOB, "present");
        var _ =
                new DeleteContents(primary().raw.messages(), primary().raw.blobs())
                        .delete(BOB, swept);
        pair.primary.hold("bob");
        pair.join();
        pair.settle();
        assertEquals(List.of(), pair.leftOut());
        assertEquals(Set.of("present"), pair.standby.stored(BOB));
    }

    /** Each life leaves an archive that cannot be merged. */
    @Test
    @Proof
    @Timeout(600)
    void copiesAndFollowsTwoThousandArchivesBeforeItHasTheRow() {
        pair.primary.hold("ada");
        for (int i = 0; i < 2_000; i++) {
            primary().core.mail().lives().begin(ADA, Optional.empty());
        }
        pair.jump(1_000);
        withholdRows();
        pair.join();
        pair.settle();
        assertEquals(List.of(), pair.leftOut());
        standby().onLink = Hook.NONE;
        primary().deliver(ADA, "last");
        pair.settle();
        pair.jump(100);
        for (HoldDesk desk : List.of(pair.primary, pair.standby)) {
            assertTrue(desk.site.raw.snapshots().list(ADA).size() > 2_000);
            assertEquals(Set.of("first", "last"), desk.stored(ADA));
        }
    }
}
