package io.culver.node.feature.past;

import static io.culver.node.feature.past.PastRig.ACCOUNT;
import static io.culver.node.feature.past.PastRig.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.MailError;
import io.culver.model.Origin;
import io.culver.node.admin.login.Device;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.Recovered;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.timeline.Found;
import io.culver.node.feature.past.timeline.Loss;
import io.culver.node.feature.past.timeline.LossId;
import io.culver.node.feature.past.timeline.MissingMail;
import io.culver.node.feature.past.timeline.Reading;
import io.culver.node.feature.past.timeline.Row;
import io.culver.node.feature.past.timeline.RowName;
import io.culver.node.feature.past.timeline.RowRange;
import io.culver.node.feature.past.timeline.TimelineLimits;
import io.culver.node.feature.past.timeline.Timelines;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of a timeline, and what undoing them leaves. */
class TimelineTest {

    private final PastRig past = new PastRig();
    private final Timelines timelines = past.timelines;

    private Found found() {
        Reading reading = timelines.of(ACCOUNT);
        return reading.all(reading.own());
    }

    /** Oldest first. */
    private List<Row> all() {
        return found().rows().reversed().stream()
                .sorted(Comparator.comparingLong(it -> it.range().first()))
                .toList();
    }

    /** What each row offers, and what its undos have returned. */
    private String states() {
        Found found = found();
        return all().stream()
                .map(it -> {
                    String offer = found.present().undoRemoves(it) ? "ask" : "undo";
                    String rest = it.isUndone(it.emails()) ? "undone" : "none";
                    return (found.present().canUndo(it, it.emails()) ? offer : rest)
                            + it.result().map(result -> " " + result.messages()).orElse("");
                })
                .collect(Collectors.joining(", "));
    }

    private String rows() {
        return all().stream()
                .map(it -> it.kind() + " " + it.emails().size() + " " + it.mailbox())
                .collect(Collectors.joining(", "));
    }

    private RowRange row(int index) {
        return all().get(index).range();
    }

    @CanIgnoreReturnValue
    private Recovered undo(RowName row, RecoveryRun run, long... chosen) {
        Reading reading = timelines.of(ACCOUNT);
        var emails =
                Optional.of(EmailSet.with(LongStream.of(chosen).mapToObj(EmailId::new).toList()))
                        .filter(it -> !it.isEmpty());
        return CallOrigin.during(
                new Origin.Operator(),
                () -> timelines.undo(reading.row(reading.own(), row), emails, run));
    }

    /** Returns the row of the result. */
    private RowRange undo(RowName row, long... chosen) {
        long before = past.owner().current().seq().value();
        undo(row, RecoveryRun.QUIET, chosen);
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
        all().forEach(it -> undo(it.range()));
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
        assertEquals("MAILBOX_RENAMED 2 A", rows());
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
    @MethodSource("accidents")
    void twoPeopleUndoARowOnceAndTheirResultCanBeUndone(String accident, boolean byRow) {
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
        assertEquals(1, all().size());
        RowRange row = row(0);

        RowRange result = undo(row);
        assertEquals(before, past.view());
        assertEquals(accident.equals("read") ? "undone 59" : "undone 60", states());
        undo(byRow ? all().getFirst().result().orElseThrow().range() : result);
        assertEquals(after, past.view());
        RowRange again = row(1);
        undo(again, PastRig.overtakenBy(() -> undo(again)));
        assertEquals(before, past.view());
    }

    static Stream<Arguments> accidents() {
        return Stream.of("expunge", "move", "copy", "mark", "read", "drag", "delete")
                .flatMap(it -> Stream.of(Arguments.of(it, true), Arguments.of(it, false)));
    }

    @Test
    void aRowStaysUndoneWhenItsMailIsFiled() {
        past.fill("A", 2);
        past.phone.expunge("A");
        undo(row(0));
        past.phone.move("A", "INBOX");
        undo(row(0));
        undo(row(0), 1);

        assertEquals("undone 2, undo", states());
        assertEquals("A:; INBOX: 1 2", past.view());
    }

    @Test
    void mailThatCameBackOtherwiseIsNeitherUndoneNorOffered() {
        past.fill("A", 2);
        List<NewMessage> first = NewMessage.all(past.mailbox("A").messages()).subList(0, 1);
        past.phone.expunge("A", 1);
        past.phone.move("A", "Trash");
        // As an undo of version 0.4 is stored.
        past.new Device(new Origin.Operator())
                .execute(new Request.AppendMessages(PastRig.name("A"), first));
        past.phone.move("Trash", "A");
        assertEquals("none, none, ask, ask", states());

        undo(row(2));
        undo(row(3));
        assertEquals("none, none, undone 1, undone 1, undo, undo", states());
    }

    @Test
    void asksBeforeItReturnsARescuedFolderToTrash() {
        past.fill("Trash/A", 1);
        past.phone.rename("Trash/A", "Trash/B");
        assertEquals("undo", states());
        past.phone.rename("Trash/B", "B");
        assertEquals("ask, ask", states());
    }

    @Test
    void anInterruptedUndoIsRecordedAsFarAsItCame() {
        past.fill("A", 4500);
        past.phone.delete("A");
        assertRefused(MailError.UNAVAILABLE, () -> undo(row(0), PastRig.interruptedAt(2)));
        assertEquals("undo 2000", states());

        past.phone.move("A", "INBOX");
        assertEquals(2500, undo(row(0), RecoveryRun.QUIET).messages());
        assertEquals("undone 4500, undo", states());
    }

    @Test
    void aSlowUndoDoublesNothingThatWasBroughtBackAndFiledMeanwhile() {
        past.fill("A", 2);
        past.phone.expunge("A");
        Runnable quicker =
                () -> {
                    undo(row(0));
                    past.phone.move("A", "INBOX");
                };

        assertEquals(0, undo(row(0), PastRig.overtakenBy(quicker)).messages());
    }

    @Test
    void takingBackTheResultOfARowLeavesTheRowsThatWereUndoneWithIt() {
        past.fill("A", 2);
        past.phone.move("A", "Trash", 1);
        past.laptop.move("A", "Trash", 2);
        PastRig.bringBack(
                past.missing,
                new MissingMail.Choice(Set.of(), Optional.empty(), Optional.empty(), Set.of()),
                RecoveryRun.QUIET);
        assertEquals("undone 1, undone 1", states());

        undo(all().getLast().result().orElseThrow().range());
        assertEquals("A: 1; Trash: 2", past.view());
    }

    @Test
    void emptyingTrashHasARowOnlyForWhatWasKeptThere() {
        past.fill("A", 3);
        past.phone.move("A", "Trash", 1);
        past.clock.advance(TimelineLimits.EMPTIED_WITHIN);
        past.phone.move("A", "Trash");
        past.phone.expunge("Trash");
        assertEquals("MOVED 1 A, MOVED 2 A, DELETED 1 Trash", rows());
        assertEquals(
                List.of(2L, 1L), timelines.losses(ACCOUNT).stream().map(Loss::messages).toList());

        undo(row(2));
        undo(row(1));
        assertEquals("A: 2 3; Trash: 1", past.view());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletedTreeIsOneRow(boolean byLoss) {
        List.of("A/a/x", "A/b", "A", "B").forEach(it -> past.fill(it, 1));
        past.phone.expunge("A/a/x");
        List.of("A/a/x", "B", "A/a", "A/b", "A").forEach(past.phone::delete);
        assertEquals("MAILBOX_DELETED 3 A, MAILBOX_DELETED 1 B", rows());

        undo(byLoss ? new LossId(timelines.losses(ACCOUNT).getFirst().id()) : row(0));
        assertEquals("A: 3; A/a:; A/a/x: 1; A/b: 2", past.view());
        assertEquals("undone 3, undo", states());
    }

    @Test
    void theIdOfALossOfVersion04StillNamesAllAddresses() {
        past.fill("A", 3);
        computer("192.0.2.1").move("A", "Trash", 1, 2);
        computer("192.0.2.2").move("A", "Trash", 3);
        String id = timelines.losses(ACCOUNT).getFirst().id();

        assertEquals(2, undo(new LossId(id), PastRig.PREVIEW).messages());
        assertEquals(3, undo(new LossId(id.replace('y', 't')), PastRig.PREVIEW).messages());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "r1-9u",
                "r1-9u9",
                "r1-9h",
                "r1-9h9999999999999999999",
                "r9-1a",
                "0-0z",
                "99999999999999999999-1e",
                "4-3q"
            })
    void refusesIdsThatNameNothing(String id) {
        past.fill("A", 1);
        past.phone.delete("A");

        assertRefused(MailError.NO_SUCH_TARGET, () -> undo(new RowId(id).name()));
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
        List<Row> all = all();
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
        assertEquals("MOVED 1 A, MOVED 1 B", rows());
        Found found = found();
        assertEquals(List.of(), found.present().places(found.emails()));
    }
}
