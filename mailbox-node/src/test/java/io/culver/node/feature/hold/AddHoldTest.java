package io.culver.node.feature.hold;

import static io.culver.model.MailError.CANNOT;
import static io.culver.model.MailError.INVALID;
import static io.culver.model.MailError.LIMIT;
import static io.culver.model.MailError.NO_SUCH_ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.node.admin.account.ChangeAlias;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.RenameAccount;
import io.culver.node.admin.account.UndeleteAccount;
import io.culver.node.feature.hold.KeptAccount.State;
import io.culver.node.feature.hold.store.Countdown;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterAction.Kind;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.standby.Hook;
import io.culver.node.frame.api.RecordJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Placing holds. */
class AddHoldTest extends MatterRig {
    @Test
    void keepsFromTheBeginningOfTheRetentionAndChangesNothingTwice() {
        KeptAccount first = hold("order", ADA);
        assertEquals(
                Optional.of(clock.instant().minus(MailboxServiceConfig.RETENTION)),
                first.keptFrom());
        assertTrue(isKept(ada));
        assertFalse(isKept(bob));
        String before = rows();
        passDays(3);
        assertEquals(first, hold("ORDER", ADA));
        assertEquals(before, rows());
    }

    @Test
    void refusesUnknownNamesAndWritesNothing() {
        refuses(
                NO_SUCH_ACCOUNT,
                "the name eve, zed",
                () -> run(AddHold.of("order", ADA, new LoginName("eve"), new LoginName("zed"))));
        refuses(INVALID, "name 1 to", () -> run(AddHold.of("order")));
        refuses(
                NO_SUCH_ACCOUNT,
                bob.toString(),
                () -> run(new AddHold(ORDER, List.of(ADA), List.of(bob.toString()))));
        assertThrows(IllegalArgumentException.class, () -> new MatterName("../x"));
        assertEquals("", rows());
    }

    @Test
    void aReusedNameNeedsAnId() {
        run(new DeleteAccount(ADA, false));
        AccountId next = add(ADA);
        String text =
                refuses(
                        INVALID,
                        "--id " + ada + " (deleted 2",
                        () -> run(AddHold.of("order", BOB, ADA)));
        assertTrue(text.contains("--id " + next + " (in use)"), text);
        assertEquals("", rows());

        var scans = new AtomicInteger();
        hook =
                (name, _, call) -> {
                    scans.addAndGet(name.startsWith("AccountDirectory.forEach") ? 1 : 0);
                    return call.get();
                };
        KeptAccount kept =
                run(new AddHold(ORDER, List.of(ADA, BOB), List.of(ada.toString())))
                        .accounts()
                        .getFirst();
        assertEquals(0, scans.get());
        assertEquals(State.DELETED, kept.state());
        assertFalse(kept.tooLate());
        assertTrue(isKept(ada));
        assertFalse(isKept(next));
    }

    @Test
    void isTooLateAfterAnErasureUnlessAnEarlierHoldCameInTime() {
        KeptAccount first = hold("first", ADA);
        passDays(20);
        run(new DeleteAccount(ADA, true));
        run(new DeleteAccount(BOB, true));
        assertFalse(hold("first", ADA).tooLate());
        assertFalse(hold("second", ADA).tooLate());
        assertEquals(first.keptFrom(), hold("second", ADA).keptFrom());
        assertTrue(hold("first", BOB).tooLate());
        assertTrue(hold("second", BOB).tooLate());
    }

    @Test
    void erasedAccountsOfOneNameDifferByTheirFirstHolds() {
        hold("first", ADA);
        run(new DeleteAccount(ADA, true));
        add(ADA);
        refuses(
                INVALID,
                ada + " (deleted for good, held by first since 2",
                () -> hold("second", ADA));
    }

    @Test
    void noticesAnErasureJustBeforeItsWrite() {
        hook =
                (name, arguments, call) -> {
                    if (name.equals("Registry.add")
                            && ((Registry.Row) arguments.getFirst())
                                    .section()
                                    .startsWith("hold-")) {
                        hook = Hook.NONE;
                        run(new DeleteAccount(ADA, true));
                    }
                    return call.get();
                };
        assertTrue(hold("order", ADA).tooLate());
    }

    @Test
    void refusesAFollowerAndReportsAMove() {
        store.accountLog().setStatus(bob, Head.Status.OPEN, Head.Status.FOLLOWING);
        refuses(CANNOT, BOB + " follows", () -> run(AddHold.of("order", ADA, BOB)));
        assertEquals("", rows());
        store.accountLog().setStatus(ada, Head.Status.OPEN, Head.Status.MOVING);
        assertTrue(hold("order", ADA).movedAway());
        run(new DeleteAccount(ADA, false));
        assertTrue(hold("other", ADA).movedAway());
    }

    @Test
    void waitsForANodeThatIsTooOldButNotForASilentOne() {
        tooOld = Optional.of("old");
        refuses(CANNOT, "node old", () -> hold("order", ADA));
        refuses(CANNOT, "node old", () -> officer("counsel"));

        tooOld = Optional.empty();
        others = List.of(new Peers.Node("silent", Optional.empty(), false));
        assertEquals(List.of(), run(AddHold.of("order", ADA)).warnings());
    }

    @Test
    void canBeRepeatedAfterACrashAtEachWrite() {
        boolean hasCrashed = true;
        for (int write = 1; hasCrashed; write++) {
            AddHold add = AddHold.of("order-" + write, ADA, BOB);
            hasCrashed = crashesAt(write, () -> run(add));
            run(add);
            ShowHold.Shown shown = run(new ShowHold(add.matter()));
            assertEquals(
                    2, shown.accounts().stream().filter(it -> it.keptFrom().isPresent()).count());
            assertEquals(Kind.PLACED, shown.actions().getFirst().kind());
            assertEquals(write, node.holds().store().holdsOf(ada).size());
        }
    }

    @Test
    void aRoundListsTheHoldOfACommandThatWasNotRepeated() {
        assertTrue(crashesAt(3, () -> hold("order", ADA)));
        assertTrue(isKept(ada));
        assertEquals(List.of(), shown().accounts());
        passRounds();
        assertTrue(shown().accounts().getFirst().line().contains("repeat 'hold add'"));
    }

    @Test
    void aDamagedRowStaysUntilAddingMendsIt() {
        hold("order", ADA);
        hold("other", ADA);
        release("order");
        Registry registry = store.accounts().registry();
        assertTrue(
                registry.replace(
                        registry.find(CoreSections.HOLD.of(ada).text(), ada.toString())
                                .orElseThrow(),
                        Octets.wrap(new byte[] {1})));
        passDays(31);
        run(new DeleteAccount(ADA, true));
        refuses(CANNOT, "damaged", () -> run(ReleaseHold.of("other")));
        assertFalse(hold("order", ADA).tooLate());
        assertEquals(2, node.holds().store().holdsOf(ada).size());
    }

    @Test
    void aClockThatWasAheadHidesNoMail() {
        clock.advance(Duration.ofDays(40));
        hold("order", ADA);
        clock.advance(Duration.ofDays(-40));
        passDays(41);
        assertEquals(Optional.of(Instant.EPOCH), shown().accounts().getFirst().keptFrom());
    }

    @Test
    void recordsWhatHappensToTheAccount() {
        hold("order", ADA);
        run(new DeleteAccount(ADA, false));
        run(new UndeleteAccount(ADA));
        var renamed = new LoginName("king@a.example");
        run(new RenameAccount(ADA, renamed, false));
        hook =
                (name, _, call) -> {
                    assertFalse(name.startsWith("AccountDirectory.forEach"));
                    return call.get();
                };
        assertEquals(renamed, shown().accounts().getFirst().account());
        assertEquals(
                List.of(Kind.PLACED, Kind.ACCOUNT_DELETED, Kind.ACCOUNT_UNDELETED),
                shown().actions().stream().map(ShowHold.Action::kind).toList());
    }

    @Test
    void raisesTheAlarmAboveTenQuotas() {
        execute(
                ada,
                new Request.SetQuota(
                        Map.of(QuotaResource.STORAGE, new QuotaSetting.AtMost(1_024))));
        hold("order", ADA);
        IntStream.range(0, 20).forEach(_ -> receiveAndDelete(ada, 512));
        passRounds();
        assertEquals(0, meters.get("culver_holds_oversized").gauge().value());
        receiveAndDelete(ada, 10);
        passDays(20);
        hold("later", ADA);
        passRounds();
        assertEquals(1, meters.get("culver_holds_oversized").gauge().value());
        assertTrue(shown().accounts().getFirst().oversized());
        assertFalse(hold("later", ADA).oversized());
    }

    @Test
    @Tag("slow")
    void aDomainsBoundsDoNotBlockTheOperator() {
        for (int i = 0; i < HoldLimits.HOLDS; i++) {
            hold("a" + i + "@a.example", ADA);
        }
        refuses(LIMIT, "50 matters already", () -> hold("more@a.example", ADA));
        for (int i = HoldLimits.HOLDS; i < HoldLimits.MATTERS_OF_DOMAIN; i++) {
            hold("a" + i + "@a.example", BOB);
        }
        refuses(LIMIT, "at most 100 matters", () -> hold("more@a.example", BOB));
        assertEquals(ADA, hold("order", ADA).account());
    }

    @Test
    void boundsTheAccountsOfAMatter() {
        hold("order", ADA);
        Matter matter = node.holds().matters().require(ORDER, OPERATOR);
        for (int i = 1; i < HoldLimits.ACCOUNTS; i++) {
            assertTrue(node.holds().store().list(matter, new AccountId(new UUID(0, i)), BOB));
        }
        hold("order", ADA);
        refuses(LIMIT, "1000 accounts", () -> hold("order", BOB));
    }

    @Test
    void anArrivingMatterDoesNotJoinAnotherOfItsName() {
        hold("order", ADA);
        var foreign =
                new Matter("0123456789abcdef", new MatterName("order@a.example"), clock.instant());
        var nearlyOver =
                new Countdown(clock.instant(), clock.instant(), Countdown.LENGTH.toSeconds() - 1);
        node.holds()
                .store()
                .accept(
                        bob,
                        List.of(
                                Hold.of(foreign, BOB, clock.instant())
                                        .withRelease(Optional.of(nearlyOver))));
        passDays(29);
        assertEquals(List.of("order", "order-0123456789abcdef"), matters(OPERATOR));
        passDays(1);
        assertFalse(isKept(bob));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNameThatWasGivenUpNeedsAnId(boolean staysAnAliasFirst) {
        var other = new LoginName("away@a.example");
        run(new RenameAccount(ADA, other, staysAnAliasFirst));
        if (staysAnAliasFirst) {
            run(new ChangeAlias(other, ADA, true));
        }
        AccountId decoy = add(ADA);

        assertTrue(
                refuses(INVALID, "has given up the name " + ADA, () -> hold("order", ADA))
                        .contains("--id " + decoy));
        run(new AddHold(ORDER, List.of(ADA, other), List.of(decoy.toString())));
        assertTrue(isKept(ada) && isKept(decoy));
    }

    @Test
    void alertsUntilTheNextHolderOfAnAddressIsHeld() {
        hold("order", ADA);
        run(new DeleteAccount(ADA, false));
        AccountId next = add(ADA);
        passRounds();
        assertEquals(1, meters.get("culver_holds_readdressed").gauge().value());
        run(
                RecordJson.readResult(
                        AddHold.class,
                        "{\"matter\":\"order\",\"accounts\":[\"%s\"],\"ids\":[\"%s\"]}"
                                .formatted(ADA, next)));
        passRounds();
        assertEquals(0, meters.get("culver_holds_readdressed").gauge().value());
    }
}
