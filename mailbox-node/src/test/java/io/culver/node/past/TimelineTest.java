package io.culver.node.past;

import static io.culver.node.past.PastRig.ACCOUNT;
import static io.culver.node.past.PastRig.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.model.Actor;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.MailError;
import io.culver.model.Origin;
import io.culver.node.login.Device;
import io.culver.node.past.history.EmailSet;
import io.culver.node.past.history.Recovered;
import io.culver.node.past.history.RecoveryRun;
import io.culver.node.past.timeline.Burst;
import io.culver.node.past.timeline.RowRange;
import io.culver.node.past.timeline.TimelineLimits;
import io.culver.node.past.timeline.Timelines;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of a timeline, and what undoing them leaves. */
class TimelineTest {
    private static final Actor OWNER = new Actor.Owner();

    private final PastRig past = new PastRig();
    private final Timelines timelines = new Timelines(past.node, past.groups, past.restore);

    private List<Burst> bursts() {
        return timelines.all(ACCOUNT, OWNER).bursts();
    }

    private String rows() {
        return bursts().stream()
                .map(it -> it.kind() + " " + it.emails().size() + " " + it.mailbox().name())
                .collect(Collectors.joining(", "));
    }

    private RowRange row(int index) {
        return bursts().get(index).range();
    }

    private Recovered undo(RowRange row, RecoveryRun run, long... chosen) {
        var emails =
                Optional.of(EmailSet.with(LongStream.of(chosen).mapToObj(EmailId::new).toList()))
                        .filter(it -> !it.isEmpty());
        return CallOrigin.during(
                new Origin.Operator(),
                () -> timelines.undo(timelines.row(ACCOUNT, OWNER, row), emails, run));
    }

    /** Returns the row of the result. */
    private RowRange undo(RowRange row, long... chosen) {
        long before = past.owner().current().seq().value();
        var _ = undo(row, RecoveryRun.QUIET, chosen);
        return new RowRange(before + 1, past.owner().current().seq().value(), "");
    }

    private PastRig.Device computer(String address) {
        return past
        .new Device(
                new Origin.Login(
                        "s",
                        Instant.EPOCH,
                        "password",
                        new Origin.Client(
                                "Thunderbird", Optional.of(InetAddress.ofLiteral(address)))));
    }

    @Test
    void tellsTwoComputersApartAndUndoesNoLaterChange() {
        past.fill("A", 4);
        computer("192.0.2.1").move("A", "Trash", 1);
        computer("192.0.2.2").move("A", "Trash", 2);
        computer("192.0.2.1").move("A", "Trash", 3);
        assertEquals("MOVED 2 A, MOVED 1 A", rows());
        RowRange shown = row(0);
        computer("192.0.2.1").move("A", "Trash", 4);
        undo(shown);
        assertEquals("A: 1 3; Trash: 2 4", past.view());
    }

    @Test
    void aCopyIsAMoveOnlyIfItsDeviceDeletesSoon() {
        past.fill("A", 4);
        past.nobody.create("B");
        past.laptop.copy("A", "B");
        past.laptop.expunge("A", 1);
        past.laptop.flag("A", "+\\Deleted", 2);
        past.phone.expunge("A", 3);
        past.clock.advance(Duration.ofHours(1));
        past.laptop.expunge("A");
        assertEquals("MOVED 1 A, DELETED 1 A, MOVED 1 A, DELETED 1 A", rows());
        bursts().forEach(it -> undo(it.range()));
        assertEquals("A: 1 2 3 4; B: 3 4", past.view());
    }

    @Test
    void leavesWhatOthersMovedOnUnlessItIsChosen() {
        past.fill("A", 3);
        past.nobody.create("B");
        past.phone.move("A", "Trash");
        past.laptop.move("Trash", "B", 1);
        past.laptop.expunge("Trash", 2);
        assertEquals(1, undo(row(0), RecoveryRun.QUIET).kept());
        assertEquals("A: 2 3; B: 1", past.view());
        undo(row(0), 1);
        assertEquals("A: 1 2 3; B:", past.view());
    }

    @Test
    void bringsBackWhatWasExpungedAfterItsMarkWasShown() {
        past.fill("A", 2);
        past.phone.flag("A", "+\\Deleted");
        assertEquals("MARKED 2 A", rows());
        RowRange shown = row(0);
        past.laptop.expunge("A", 1);
        assertEquals("MARKED 1 A, DELETED 1 A", rows());
        undo(shown);
        assertEquals("A: 1 2", past.view());
    }

    @Test
    void hasNoRowForReplacedDraftsOrForReading() {
        past.fill("A", TimelineLimits.FLAGGED - 1);
        past.nobody.create("D");
        past.phone.flag("A", "+\\Seen");
        past.laptop.append("D", Flag.DRAFT);
        long first = NewMessage.all(past.mailbox("D").messages()).getFirst().email().value();
        past.laptop.append("D", Flag.DRAFT);
        past.laptop.expunge("D", first);
        assertEquals("", rows());
        past.laptop.expunge("D");
        assertEquals("DELETED 1 D", rows());
    }

    @Test
    void createsAFolderAgainThatWentWithTheTrash() {
        past.fill("A/B", 2);
        past.phone.rename("A", "Trash/A");
        past.laptop.delete("Trash/A/B");
        past.laptop.delete("Trash/A");
        undo(row(0));
        undo(row(0));
        assertEquals("A:; A/B: 1 2", past.view());
    }

    @Test
    void changesNothingIfTheNameIsTakenOrTheMailHasExpired() {
        past.fill("A", 1);
        past.phone.rename("A", "B");
        past.phone.create("A");
        past.phone.expunge("B");
        RowRange deletion = row(1);
        assertRefused(MailError.ALREADY_EXISTS, () -> undo(row(0)));
        past.clock.advance(Duration.ofDays(15));
        assertRefused(MailError.NO_SUCH_TARGET, () -> undo(deletion));
        assertEquals("A:; B:", past.view());
    }

    @ParameterizedTest
    @ValueSource(strings = {"expunge", "move", "copy", "mark", "read", "drag", "delete"})
    void twoPeopleUndoARowOnceAndTheirResultCanBeUndone(String accident) {
        past.fill("A", 60);
        past.laptop.flag("A", "+\\Seen", 1);
        String before = past.view();
        switch (accident) {
            case "expunge" -> past.phone.expunge("A");
            case "move" -> past.phone.move("A", "Trash");
            case "copy" -> past.phone.copyAndExpunge("A", "Trash");
            case "mark" -> past.phone.flag("A", "+\\Deleted");
            case "read" -> past.phone.flag("A", "+\\Seen");
            case "drag" -> past.phone.rename("A", "INBOX/A");
            default -> past.phone.delete("A");
        }
        String after = accident.equals("delete") ? "A:" : past.view();
        assertEquals(1, bursts().size());
        RowRange row = row(0);

        RowRange result = undo(row);
        assertEquals(before, past.view());
        undo(result);
        assertEquals(after, past.view());
        var _ = undo(row, PastRig.overtakenBy(() -> undo(row)));
        assertEquals(before, past.view());
    }

    @Test
    @Tag("slow")
    void keepsTheLargestRowsOfAFlood() {
        past.fill("A", 3);
        past.nobody.create("B");
        past.phone.expunge("A", 1, 2);
        for (int i = 0; i <= 2 * TimelineLimits.ROWS; i++) {
            past.new Device(PastRig.login("p" + i))
                    .move(i % 2 == 0 ? "A" : "B", i % 2 == 0 ? "B" : "A");
        }
        List<Burst> all = bursts();
        assertEquals(TimelineLimits.ROWS, all.size());
        assertEquals(2, all.getFirst().emails().size());
    }

    @Test
    void followsMoreMessagesThanWaitInAReplay() {
        past.fill("A", 1);
        past.nobody.create("B");
        IntStream.range(0, 13).forEach(_ -> past.nobody.copy("A", "A"));
        past.laptop.move("A", "B");
        past.phone.move("B", "Trash");
        past.phone.expunge("Trash");
        assertEquals("MOVED 1 A, MOVED 1 B, DELETED 1 Trash", rows());
        Timelines.Found found = timelines.all(ACCOUNT, OWNER);
        assertEquals(List.of(), found.present().places(found.emails()));
    }
}
