package io.culver.node.feature.hold;

import static io.culver.model.MailError.INVALID;
import static io.culver.model.MailError.NO_SUCH_ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.node.feature.hold.store.HoldRequest.Purpose;
import io.culver.node.feature.hold.store.MatterAction.Kind;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The 30 days of a release, and what is left after them. */
class ReleaseHoldTest extends MatterRig {
    @BeforeEach
    void place() {
        run(AddHold.of("order", ADA, BOB));
    }

    private void assertEndsIn(int days) {
        passDays(days - 1);
        assertTrue(isKept(ada));
        passDays(1);
        assertFalse(isKept(ada));
    }

    @Test
    void endsAfterThirtyDaysAndLeavesNothing() {
        release("order");
        passDays(10);
        assertEquals(
                Optional.of(20L), run(ReleaseHold.of("order")).accounts().getFirst().daysLeft());
        assertEndsIn(20);
        assertEquals("", rows());

        List<String> calls = new ArrayList<>();
        hook =
                (name, _, call) -> {
                    calls.add(name);
                    return call.get();
                };
        node.holds().countReleases();
        assertEquals(List.of("Registry.list"), calls);
    }

    @ParameterizedTest
    @ValueSource(ints = {40 * 24, -40 * 24, 20, -20})
    void nodesWithDifferentClocksDoNotShortenIt(int hours) {
        release("order");
        for (int i = 0; i < 100; i++) {
            clock.advance(Duration.ofHours(i % 2 == 0 ? hours : -hours));
            node.holds().countReleases();
        }
        assertEndsIn(30);
    }

    @ParameterizedTest
    @ValueSource(ints = {40, -40})
    void aWrongClockAtTheReleaseDoesNotShortenIt(int days) {
        clock.advance(Duration.ofDays(days));
        release("order");
        clock.advance(Duration.ofDays(-days));
        assertEndsIn(31);
    }

    @Test
    void addingAgainCancelsIt() {
        release("order");
        passDays(29);
        hold("order", ADA);
        assertEquals(Kind.RELEASE_CANCELLED, shown().actions().getLast().kind());
        passDays(40);
        assertFalse(isKept(bob));
        release("order");
        assertEndsIn(30);
    }

    @Test
    void anotherMatterKeepsTheAccount() {
        hold("other", ADA);
        release("order");
        passDays(30);
        assertTrue(isKept(ada));
        assertEquals(List.of("other"), matters(OPERATOR));
    }

    @Test
    void theRestOfAMatterDoesNotNameThePerson() {
        release("order", ADA);
        passDays(29);
        waits(() ->
                node.holds()
                        .approvals()
                        .check(
                                node.dispatcher().call(node.holds(), OPERATOR),
                                ORDER,
                                Purpose.SEARCH,
                                new FourEyesTest.Words("lovelace")));
        StoredFiles files = node.tasks().files();
        StoredFile file = files.create(OPERATOR, "export.zip").finish();
        node.holds()
                .approvals()
                .finish(
                        new Permit(
                                node.holds().matters().require(ORDER, OPERATOR),
                                shown().requests().getFirst().request(),
                                List.of()),
                        Optional.of(file));
        List<String> marks = List.of(ada.toString(), ADA.value(), "lovelace");
        assertEquals(marks, marks.stream().filter(rows()::contains).toList());
        passDays(1);
        assertEquals(List.of(), marks.stream().filter(rows()::contains).toList());
        refuses(INVALID, "", () -> files.describe(file));
        assertTrue(isKept(bob));
    }

    @Test
    void theEndSurvivesACrashAtEachWrite() {
        boolean hasCrashed = true;
        for (int write = 1; hasCrashed; write++) {
            hold("order", ADA);
            release("order");
            passDays(29);
            hasCrashed = crashesAt(write, () -> passDays(1));
            node.holds().countReleases();
            assertEquals("", rows());
        }
    }

    @Test
    void refusesNamesThatTheMatterLacks() {
        refuses(
                NO_SUCH_ACCOUNT,
                "the name eve",
                () -> run(ReleaseHold.of("order", new LoginName("eve"))));
        refuses(NO_SUCH_ACCOUNT, "the name odrer", () -> run(ReleaseHold.of("odrer")));
        refuses(
                NO_SUCH_ACCOUNT,
                ada.toString(),
                () -> run(new ReleaseHold(ORDER, List.of(), List.of(ada.toString()))));
    }

    @Test
    void aRestoreCancelsAReleaseUntilItIsRepeated() {
        hold("order", ADA);
        hold("order", BOB);
        release("order");
        passDays(1);
        node.core().copy().declareOriginal();
        release("order", BOB);
        passDays(40);
        assertTrue(isKept(ada));
        assertFalse(isKept(bob));
    }
}
