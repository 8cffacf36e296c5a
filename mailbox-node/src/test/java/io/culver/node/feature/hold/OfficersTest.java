package io.culver.node.feature.hold;

import static io.culver.model.MailError.INVALID;
import static io.culver.model.MailError.NO_SUCH_ACCOUNT;
import static io.culver.model.MailError.PERMISSION_DENIED;
import static io.culver.model.MailError.UNAVAILABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.RenameAccount;
import io.culver.node.admin.account.SetPassword;
import io.culver.node.admin.account.UndeleteAccount;
import io.culver.node.admin.domain.RemoveDomain;
import io.culver.node.feature.hold.KeptAccount.State;
import io.culver.node.feature.hold.store.HoldRequest.Purpose;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.standby.Hook;
import io.culver.node.frame.access.ListAdministrators;
import io.culver.node.frame.access.MakeLoginLink;
import io.culver.node.frame.access.RemoveAdministrator;
import io.culver.node.frame.access.RenewToken;
import io.culver.node.frame.access.ShowCaller;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets the right, and what a domain's officer sees. */
class OfficersTest extends MatterRig {
    private static final LoginName ZED = new LoginName("zed@z.example");

    @Test
    void onlyTheOperatorGivesTheRight() {
        Caller panel = by(run(appointment("panel", List.of())).token());
        refuses(PERMISSION_DENIED, "needs the right holds", () -> matters(panel));
        Caller mighty = by(run(appointment("mighty", List.of(Right.values()))).token());
        officer("counsel");
        officer(BOB.value());
        var counsel = new LoginName("counsel");
        List<Operation<?, ?>> refused =
                List.of(
                        appointment("twin", List.of(Right.HOLDS)),
                        new RenewToken(counsel, Optional.empty()),
                        new RemoveAdministrator(counsel, false, true),
                        new RemoveAdministrator(counsel, false),
                        SetPassword.of(BOB, PASSWORD),
                        new RenameAccount(BOB, ZED, false));
        for (Operation<?, ?> operation : refused) {
            refuses(PERMISSION_DENIED, "only the operator", () -> run(panel, operation));
            refuses(PERMISSION_DENIED, "only the operator", () -> run(mighty, operation));
        }
        refuses(PERMISSION_DENIED, "only the operator", () -> run(mighty, new MakeLoginLink(BOB)));
        refuses(
                PERMISSION_DENIED,
                "only the operator",
                () -> node.access().access().requireAccount(panel, BOB, true));
        run(panel, SetPassword.of(ADA, PASSWORD));
        run(mighty, new RenewToken(new LoginName("mighty"), Optional.empty()));
    }

    @Test
    void aDeletedAccountComesBackWithoutTheRight() {
        officer(BOB.value());
        assertTrue(run(inConsole(BOB), new ShowCaller()).officer());
        run(new DeleteAccount(BOB, false));
        run(new UndeleteAccount(BOB));
        passDays(1);
        assertFalse(run(inConsole(BOB), new ShowCaller()).officer());
    }

    @Test
    void oldFrontEndsDoNotMeetTheRight() {
        assertEquals(List.of(Right.LOOKUP), run(officer("counsel"), new ShowCaller()).rights());
        ListAdministrators.Listed listed =
                run(new ListAdministrators(Optional.empty(), Optional.empty()))
                        .administrators()
                        .getFirst();
        assertEquals(List.of(Right.LOOKUP), listed.chosenRights());
        assertTrue(listed.officer());
    }

    @Test
    void eachDomainHasItsOwnMatters() {
        add(ZED);
        Caller own = officer("own", "a.example");
        Caller both = officer("both", "a.example", "z.example");
        run(appointment(BOB.value(), List.of()));
        String unknown = refuses(NO_SUCH_ACCOUNT, "", () -> run(own, new ShowHold(ORDER)));
        hold("order", ADA);
        run(both, AddHold.of("order@z.example", ZED));
        refuses(NO_SUCH_ACCOUNT, unknown, () -> run(own, new ShowHold(ORDER)));
        refuses(
                NO_SUCH_ACCOUNT,
                "no such domain",
                () -> run(own, new ShowHold(new MatterName("order@z.example"))));
        refuses(NO_SUCH_ACCOUNT, "zed", () -> run(both, AddHold.of("order@a.example", ZED)));
        refuses(INVALID, "order@DOMAIN", () -> run(both, new ShowHold(ORDER)));

        run(own, AddHold.of("order", BOB));
        assertEquals(List.of("order@a.example"), matters(own));
        assertEquals(List.of("order@a.example", "order@z.example"), matters(both));
        assertEquals(List.of("order", "order@a.example", "order@z.example"), matters(OPERATOR));
    }

    @Test
    void aDomainDoesNotFindWhatOnlyAnothersHoldKeeps() {
        Caller own = officer("own", "a.example");
        hold("order", ADA);
        run(own, AddHold.of("first", BOB));
        run(new DeleteAccount(ADA, true));
        run(new DeleteAccount(BOB, true));
        refuses(
                NO_SUCH_ACCOUNT,
                "has the name " + ADA,
                () -> run(own, new AddHold(ORDER, List.of(ADA), List.of(ada.toString()))));
        assertEquals(
                add(ADA).toString(), run(own, AddHold.of("order", ADA)).accounts().getFirst().id());
        assertFalse(run(own, AddHold.of("second", BOB)).accounts().getFirst().tooLate());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAccountThatLeavesTheDomainIsKeptButNotReadable(boolean keepsAlias) {
        Caller own = officer("own", "a.example");
        run(own, AddHold.of("order", ADA));
        hook =
                (_, arguments, call) -> {
                    if (arguments.toString().contains("matter-accounts")) {
                        throw new MailException(UNAVAILABLE, "the new name is not recorded");
                    }
                    return call.get();
                };
        run(new RenameAccount(ADA, ZED, keepsAlias));
        hook = Hook.NONE;
        KeptAccount kept = run(own, new ShowHold(ORDER)).accounts().getFirst();
        assertEquals(ADA, kept.account());
        assertEquals(State.OTHER_DOMAIN, kept.state());
        refuses(
                PERMISSION_DENIED,
                "has left",
                () ->
                        node.holds()
                                .approvals()
                                .check(
                                        node.dispatcher().call(node.holds(), own),
                                        ORDER,
                                        Purpose.EXPORT,
                                        new Operation.Done()));
    }

    @Test
    void theNextHolderOfADomainInheritsNoMatter() {
        run(officer("own", "a.example"), AddHold.of("order", ADA));
        run(new DeleteAccount(ADA, true));
        run(new DeleteAccount(BOB, true));
        run(new RemoveDomain(new DomainName("a.example")));
        passRounds();
        Caller next = officer("next", "a.example");
        assertEquals(List.of(), matters(next));
        refuses(NO_SUCH_ACCOUNT, "ada", () -> run(next, AddHold.of("order", ADA)));
        assertEquals(List.of("order"), matters(OPERATOR));
        release("order");
        passDays(30);
        assertEquals("", rows());
    }
}
