package io.culver.node.feature.hold;

import static io.culver.model.MailError.CANNOT;
import static io.culver.model.MailError.LIMIT;
import static io.culver.model.MailError.NO_SUCH_ACCOUNT;
import static io.culver.model.MailError.PERMISSION_DENIED;
import static io.culver.model.MailError.TOO_BIG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.node.admin.account.RenameAccount;
import io.culver.node.feature.hold.store.HoldRequest.Purpose;
import io.culver.node.feature.hold.store.MatterAction.Kind;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.access.RemoveAdministrator;
import io.culver.node.frame.access.RenewToken;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Continuation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing that needs two officers happens with one. */
public class FourEyesTest extends MatterRig {
    public record Words(String text) {}

    private static final Words WORDS = new Words("invoice");

    private Approvals approvals;
    private Caller first;

    @BeforeEach
    void place() {
        hold("order", ADA);
        first = officer(BOB.value());
        approvals = node.holds().approvals();
    }

    private Call<HoldTopic> call(Caller caller) {
        return node.dispatcher().call(node.holds(), caller);
    }

    private Permit search() {
        return approvals.begin(call(first), ORDER, Purpose.SEARCH, WORDS);
    }

    private void approve() {
        run(new ApproveRequest(ORDER, waits(this::search)));
    }

    @Test
    void anApprovalServesUntilTheWorkIsFinished() {
        assertEquals(waits(this::search), waits(this::search));
        approve();
        Permit permit = search();
        assertEquals(permit, search());
        approvals.finish(permit, Optional.empty());
        assertEquals(
                List.of(
                        Kind.PLACED,
                        Kind.REQUESTED,
                        Kind.APPROVED,
                        Kind.SEARCHED,
                        Kind.RESUMED,
                        Kind.FINISHED),
                shown().actions().stream().map(ShowHold.Action::kind).toList());
        refuses(
                NO_SUCH_ACCOUNT,
                "used once",
                () -> run(new ApproveRequest(ORDER, permit.request())));
        assertTrue(waits(this::search) > permit.request());
    }

    @Test
    void anInterruptedTaskContinuesAfterTheWeek() {
        approve();
        Permit permit = search();
        passDays(8);
        var task =
                new Continuation() {
                    @Override
                    public boolean isContinued() {
                        return true;
                    }
                };
        Call<HoldTopic> on = call(first);
        assertEquals(
                permit,
                approvals.begin(
                        new Call<>(on.topic(), first, task, on.accounts(), on.directory()),
                        ORDER,
                        Purpose.SEARCH,
                        WORDS));
        waits(this::search);
    }

    @Test
    void anApprovalIsForExactlyOneCommand() {
        approve();
        long other =
                waits(() ->
                        approvals.begin(call(first), ORDER, Purpose.SEARCH, new Words("invoices")));
        waits(() -> approvals.begin(call(first), ORDER, Purpose.EXPORT, WORDS));
        waits(() -> approvals.begin(call(OPERATOR), ORDER, Purpose.SEARCH, WORDS));
        hold("other", ADA);
        waits(() -> approvals.begin(call(first), new MatterName("other"), Purpose.SEARCH, WORDS));
        hold("order", BOB);
        waits(this::search);
        refuses(CANNOT, "have changed", () -> run(new ApproveRequest(ORDER, other)));
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 40, -40})
    void requestsAndApprovalsLastAWeek(int days) {
        long request = waits(this::search);
        clock.advance(Duration.ofDays(days));
        refuses(NO_SUCH_ACCOUNT, "a week", () -> run(new ApproveRequest(ORDER, request)));
        approve();
        clock.advance(Duration.ofDays(days));
        waits(this::search);
    }

    @Test
    void onePersonIsRecognizedUnderEachToken() {
        var approval = new ApproveRequest(ORDER, waits(this::search));
        Consumer<Caller> isRefused =
                it -> refuses(PERMISSION_DENIED, "yourself, as " + BOB, () -> run(it, approval));
        isRefused.accept(first);
        isRefused.accept(inConsole(BOB));
        isRefused.accept(by(run(new RenewToken(BOB, Optional.empty())).token()));
        run(new RemoveAdministrator(BOB, false));
        run(new RenameAccount(BOB, new LoginName("rob@a.example"), false));
        isRefused.accept(officer("rob@a.example"));
        isRefused.accept(officer(BOB.value()));
    }

    @Test
    void theOperatorNeedsASecondToo() {
        var approval = new ApproveRequest(ORDER, waits(() -> run(ReleaseHold.of("order"))));
        refuses(PERMISSION_DENIED, "yourself", () -> run(approval));
        passDays(31);
        assertTrue(isKept(ada));
    }

    @Test
    void addingAgainVoidsAnApprovedRelease() {
        run(first, new ApproveRequest(ORDER, waits(() -> run(ReleaseHold.of("order")))));
        hold("order", ADA);
        waits(() -> run(ReleaseHold.of("order")));
    }

    @Test
    void canBeTurnedOffAndOnAgain() {
        waits(this::search);
        var alone =
                new Approvals(
                        approvals.store(),
                        approvals.matters(),
                        approvals.callers(),
                        approvals.access(),
                        approvals.era(),
                        false);
        assertEquals(
                ada,
                alone.begin(call(first), ORDER, Purpose.SEARCH, WORDS).accounts().getFirst().id());
        assertEquals(Optional.of(BOB.value()), shown().actions().getLast().by());
        waits(this::search);
    }

    @Test
    void boundsRequests() {
        Consumer<String> ask =
                text -> approvals.check(call(first), ORDER, Purpose.SEARCH, new Words(text));
        refuses(TOO_BIG, "16000", () -> ask.accept("x".repeat(HoldLimits.ARGUMENT_LENGTH)));
        IntStream.range(0, HoldLimits.REQUESTS).forEach(i -> waits(() -> ask.accept("word " + i)));
        refuses(LIMIT, "20 open requests", this::search);
        waits(() -> run(ReleaseHold.of("order")));
        passDays(7);
        waits(this::search);
    }

    @Test
    void anApprovalEndsWithItsOfficer() {
        long request = waits(this::search);
        run(officer("carl"), new ApproveRequest(ORDER, request));
        run(new RemoveAdministrator(new LoginName("carl"), false));
        var _ = officer("carl");
        assertTrue(waits(this::search) > request);
    }

    @Test
    void anotherOfficerDeclinesARequest() {
        long waiting = waits(this::search);
        run(new WithdrawRequest(ORDER, waiting));
        refuses(NO_SUCH_ACCOUNT, "withdrawn", () -> run(new ApproveRequest(ORDER, waiting)));
    }

    @Test
    void eitherOfItsOfficersWithdrawsARequest() {
        long waiting = waits(this::search);

        run(first, new WithdrawRequest(ORDER, waiting));
        refuses(NO_SUCH_ACCOUNT, "withdrawn", () -> run(new ApproveRequest(ORDER, waiting)));

        long approved = waits(this::search);
        approve();
        run(new WithdrawRequest(ORDER, approved));
        assertEquals(Kind.WITHDRAWN, shown().actions().getLast().kind());
        assertTrue(waits(this::search) > approved);
    }

    @Test
    void workThatHasBegunIsNotWithdrawn() {
        approve();
        var withdrawal = new WithdrawRequest(ORDER, search().request());
        refuses(CANNOT, "has begun", () -> run(withdrawal));
    }

    @Test
    void aRestoreEndsApprovals() {
        approve();
        node.core().copy().mark();
        waits(this::search);
        node.core().copy().declareOriginal();
        approve();
        assertEquals(ada, search().accounts().getFirst().id());
    }
}
