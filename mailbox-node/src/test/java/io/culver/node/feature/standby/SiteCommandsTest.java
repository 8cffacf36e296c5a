package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.feature.standby.follower.FormerSites;
import io.culver.node.feature.standby.follower.SiteErasure;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.Site;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands of sites refuse, and what they remember. */
class SiteCommandsTest {
    private static final AccountId ADA = new AccountId(new UUID(1, 1));
    private static final AccountId NAMESAKE = new AccountId(new UUID(2, 2));
    private static final LoginName NAME = new LoginName("ada");
    private static final Hook CUT =
            (_, _, _) -> {
                throw new LinkFailure("cut");
            };

    private final ManualClock clock = new ManualClock();
    private final SimulatedSite first = new SimulatedSite(clock, 1);
    private final SimulatedSite second = new SimulatedSite(clock, 2);
    private final SimulatedSite third = new SimulatedSite(clock, 3);

    @BeforeEach
    void pair() {
        clock.advance(Duration.ofDays(300));
        for (SimulatedSite it : List.of(first, second, third)) {
            it.meanwhile =
                    time -> {
                        clock.advance(time);
                        if (it.here.site().known().role() == SiteRole.STANDBY) {
                            it.pass();
                        }
                    };
        }
        first.add(ADA, "ada");
        first.deliver(ADA, "first");
        follow(second, first);
    }

    @AfterEach
    void close() {
        List.of(first, second, third).forEach(SimulatedSite::close);
    }

    private static void follow(SimulatedSite standby, SimulatedSite primary) {
        standby.follow(primary, primary.asPrimary.add("other"));
        standby.catchUp();
    }

    private static void force(SimulatedSite standby, boolean renews) {
        standby.onLink = CUT;
        standby.asStandby.force(renews);
        standby.onLink = Hook.NONE;
    }

    private static void hand(SimulatedSite primary, SimulatedSite standby) {
        primary.asPrimary.demote(() -> {});
        standby.asStandby.promote();
    }

    private static List<String> due(SimulatedSite site) {
        return site.here.formers().knownDue().stream().map(FormerPrimary::site).toList();
    }

    private static void assertRefused(Executable command, String reason) {
        String said = assertThrows(MailException.class, command).toString();
        assertTrue(said.contains(reason), said);
    }

    @Test
    void aThirdSiteRescuesAfterASwitchAndAYear() {
        first.deliver(ADA, "lost");
        force(second, false);
        follow(third, second);
        hand(second, third);
        clock.advance(Duration.ofDays(365));
        third.sweep();
        assertEquals(List.of(first.fingerprint()), due(third));
        assertThrows(LinkFailure.class, third::rescue);
        third.addresses.put("elsewhere:1", first);
        new FormerSites(third.node).open(Optional.of("elsewhere:1"), Optional.empty());
        assertEquals(List.of(), third.rescue());
        assertEquals(List.of("first", "lost"), third.texts(ADA, third.state(ADA)));
        assertEquals(List.of(), due(third));
    }

    @Test
    void aStandbyBelievesInARescueOnceItHasTheMail() {
        force(second, false);
        follow(third, second);
        assertEquals(List.of(), second.rescue());
        clock.advance(Duration.ofSeconds(1));
        new FormerSites(third.node).exchange();
        assertEquals(List.of(first.fingerprint()), due(third));
        third.pass();
        new FormerSites(third.node).exchange();
        assertEquals(List.of(), due(third));
    }

    @Test
    void aRescueThatWasOnlyBegunStaysDue() {
        force(second, false);
        new FormerSites(second.node).open(Optional.empty(), Optional.empty());
        assertRefused(() -> follow(first, second), "site rescue");
        // As version 0.4 left it after a failure.
        first.here.site().update(it -> it.with(SiteRole.RESCUED));
        assertRefused(() -> follow(first, second), "site rescue");
        assertEquals(List.of(first.fingerprint()), due(second));
    }

    @Test
    void aPromotionByVersion04IsDueUntilTheOldSiteTurnsOutToFollow() {
        var promotion = new Site.Promotion(clock.instant(), Optional.empty(), Site.Numbers.SKIPPED);
        second.here.site().update(it -> Site.ALONE.in(it.installation(), 1).with(promotion));
        assertEquals(List.of(first.fingerprint()), due(second));
        first.here.site().update(it -> it.with(SiteRole.RESCUED));
        first.onLink =
                (name, _, call) ->
                        name.equals("Primary.formerPrimaries")
                                ? Optional.of(List.of())
                                : call.get();
        first.follow(second, second.asPrimary.add("other"));
        first.onLink = Hook.NONE;
        new FormerSites(first.node).exchange();
        assertEquals(List.of(), due(second));
    }

    @Test
    void aReplacedSiteRefusesForceWhileItsSuccessorCalls() {
        hand(first, second);
        clock.advance(Duration.ofHours(1));
        first.meanwhile = _ -> new FormerSites(second.node).fence();
        assertRefused(() -> force(first, false), "has just called");
        clock.advance(Duration.ofMinutes(1));
        first.meanwhile = clock::advance;
        force(first, false);
        assertEquals(1, due(first).size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepeatedPromotionSucceedsOnlyIfItHasDoneWhatIsAsked(boolean renews) {
        force(second, renews);
        second.here.site().update(it -> it.with(it.promotion().orElseThrow().allSkipped()));
        force(second, renews);
        assertRefused(second.asStandby::promote, "by force");
        if (!renews) {
            assertRefused(() -> force(second, true), "account resync --all");
        }
    }

    @Test
    void givesUpOnlyTheNamedRescue() {
        force(second, false);
        third.follow(second, second.asPrimary.add("other"));
        force(third, false);
        var sites = new FormerSites(third.node);
        assertRefused(() -> sites.giveUp(Optional.of("wrong")), "No rescue is due");
        assertEquals(1, sites.giveUp(Optional.of(second.fingerprint().substring(0, 8))).size());
        assertEquals(List.of(first.fingerprint()), due(third));
    }

    @Test
    void forgetsEndedRescuesFirst() {
        force(second, false);
        second.here
                .formers()
                .merge(
                        IntStream.range(0, SiteLimits.FORMER_PRIMARIES)
                                .mapToObj(it ->
                                        FormerPrimary.due(
                                                2 + it,
                                                clock.instant(),
                                                Optional.empty(),
                                                Optional.empty()))
                                .map(it ->
                                        it.with(FormerPrimary.Standing.GIVEN_UP, clock.instant()))
                                .toList());
        assertEquals(SiteLimits.FORMER_PRIMARIES, second.here.formers().all().size());
        assertEquals(List.of(first.fingerprint()), due(second));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAConfirmationLiftsTheSuspensionForLaterSites(boolean confirms) {
        second.asStandby.setPaused(true);
        force(second, false);
        second.here.suspension().follow(false); // a late answer of the intruder's site
        third.follow(second, second.asPrimary.add("other"));
        if (confirms) {
            second.here.suspension().end();
            new FormerSites(third.node).exchange();
        }
        force(third, false);
        assertEquals(!confirms, third.here.suspension().covers("token"));
    }

    private AccountId erase(Optional<AccountId> id) {
        return new SiteErasure(second.node, true, true, _ -> false)
                .erase(NAME, id.map(AccountId::toString));
    }

    @Test
    void erasesNoNamesake() {
        AccountDeletion deletion = first.core.accounts().accounts().deletion();
        deletion.delete(NAME);
        first.add(NAMESAKE, "ada");
        assertRefused(() -> erase(Optional.empty()), "one still has it");
        deletion.deleteNow(NAME);
        second.onLink = CUT;
        assertThrows(LinkFailure.class, () -> erase(Optional.empty()));
        second.onLink = Hook.NONE;
        assertRefused(() -> erase(Optional.empty()), NAMESAKE.toString());
        assertRefused(() -> erase(Optional.of(ADA)), "can still restore");
        assertEquals(NAMESAKE, erase(Optional.of(NAMESAKE)));
        assertFalse(second.here.has(NAMESAKE));
        assertEquals(List.of("first"), second.texts(ADA, second.state(ADA)));
        second.meanwhile = clock::advance;
        assertRefused(() -> erase(Optional.empty()), "behind");
        second.asStandby.setPaused(true);
        assertRefused(() -> erase(Optional.empty()), "paused");
    }

    @Test
    void theTimeOfCompletenessHoldsOnlyForThePrimaryThatGaveIt() {
        follow(third, first);
        assertTrue(second.node.rows().completeness().time().isPresent());
        hand(first, third);

        second.follow(third, third.asPrimary.add("other"));
        assertEquals(Optional.empty(), second.node.rows().completeness().time());

        second.catchUp();
        second.follow(third, third.asPrimary.add("other"));
        assertTrue(second.node.rows().completeness().time().isPresent());
    }
}
