package io.culver.node.feature.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.Request;
import io.culver.model.AclIdentifier;
import io.culver.model.Flag;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.SpecialUse;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.feature.past.history.Recovered;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.undo.Program;
import io.culver.node.feature.past.undo.UndoChanges;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Undo takes back what the phone did, and keeps what the laptop did. */
class UndoTest {
    private final PastRig past = new PastRig();
    private final PastRig.Device phone = past.phone;
    private final PastRig.Device laptop = past.laptop;
    private final Instant since = past.clock.instant();

    private Program program() {
        return new Program(
                Set.of("phone"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                since,
                Optional.empty());
    }

    private Recovered undo(RecoveryRun run) {
        return new UndoChanges(past.node, past.restore, PastLimits.UNDONE_MESSAGES)
                .undo(PastRig.ACCOUNT, program(), run);
    }

    /**
     * Also checks that the preview is right and changes nothing, and that a second run does not.
     */
    private Recovered undo() {
        ModSeq before = past.owner().current().seq();
        Recovered preview = undo(PastRig.PREVIEW);
        assertEquals(before, past.owner().current().seq());
        Recovered done = undo(RecoveryRun.QUIET);
        assertEquals(preview.mailboxes(), done.mailboxes(), past::history);
        ModSeq after = past.owner().current().seq();
        assertEquals(List.of(), undo(RecoveryRun.QUIET).mailboxes(), past::history);
        assertEquals(after, past.owner().current().seq());
        return done;
    }

    private long undoLeaves(String view) {
        long kept = undo().kept();
        assertEquals(view, past.view());
        return kept;
    }

    @Test
    void mailThatOthersMovedOnStaysThere() {
        past.fill("A", 5);
        past.fill("B", 0);
        phone.move("A", "Trash");
        laptop.move("Trash", "B", 1);
        laptop.copyAndExpunge("Trash", "B", 2);
        laptop.copy("Trash", "B", 3);
        phone.expunge("Trash", 3, 4);

        assertEquals(3, undoLeaves("A: 4 5; B: 1 2 3"));
    }

    @Test
    void copyAndExpungeIsAMove() {
        past.fill("A", 3);
        past.fill("B", 0);
        phone.copyAndExpunge("A", "Trash", 1, 2);
        phone.copy("A", "Trash", 3);
        laptop.move("Trash", "B", 2, 3);
        phone.expunge("A", 3);

        assertEquals(2, undoLeaves("A: 1; B: 2 3"));
    }

    @Test
    void onlyTheProgramsFlagsAreTakenBack() {
        past.fill("A", 3);
        laptop.flag("A", "+old");
        phone.flag("A", "+\\Seen");
        phone.flag("A", "-old");
        laptop.flag("A", "+new", 1);
        laptop.flag("A", "-\\Seen", 2);
        laptop.flag("A", "+\\Seen", 2);
        phone.expunge("A", 3);

        undoLeaves("A: 3[old] 1[new, old] 2[\\Seen, old]");
    }

    @Test
    void whoeverMarkedOrDiscardedAMessageHasDeletedIt() {
        past.fill("A", 4);
        past.fill("B", 0);
        phone.flag("A", "+\\Deleted", 1);
        laptop.expungeMarked("A");
        laptop.copy("A", "B", 2);
        laptop.flag("A", "+\\Deleted", 2);
        phone.expungeMarked("A");
        phone.move("A", "Trash", 3, 4);
        laptop.expunge("Trash", 3);
        past.nobody.execute(
                new Request.ExpireMessages(
                        past.mailbox("Trash").id(), SpecialUse.TRASH, past.clock.instant()));

        assertEquals(2, undoLeaves("A: 1 4; B: 2"));
    }

    /** As by {@code account expiry --now}, whose entry names who has run it. */
    @Test
    void bringsBackWhatSomebodyHasLetExpire() {
        past.fill("A", 2);
        phone.move("A", "Trash", 1);
        laptop.execute(
                new Request.ExpireMessages(
                        past.mailbox("Trash").id(), SpecialUse.TRASH, past.clock.instant()));

        undoLeaves("A: 1 2");
    }

    @Test
    void neverRemovesTheOnlyCopy() {
        past.fill("A", 4);
        past.fill("B", 0);
        phone.copy("A", "B");
        laptop.expunge("A", 1);
        laptop.move("A", "Trash", 2);
        laptop.flag("A", "+\\Deleted", 3);
        phone.append("A");

        undoLeaves("A: 4 5 3[\\Deleted]; B: 1 2 3; Trash: 2");
    }

    @Test
    void keepsACopyWhoseOriginalIsDeletedMeanwhile() {
        past.fill("A", 1);
        past.fill("B", 0);
        phone.copy("A", "B");

        undo(PastRig.overtakenBy(() -> laptop.expunge("A")));

        assertEquals("A:; B: 1", past.view());
    }

    @Test
    void restoresMailThatTheProgramAddedButNotItsDrafts() {
        past.fill("A", 0);
        phone.append("A");
        phone.append("A", Flag.DRAFT);
        phone.expunge("A");
        phone.append("A", Flag.DRAFT);

        undoLeaves("A: 1 3[\\Draft]");
    }

    @Test
    void mailboxesGetTheirNamesAndMessagesAgain() {
        past.fill("A/a", 1);
        past.fill("B/b", 1);
        past.fill("C", 1);
        past.fill("D", 1);
        past.fill("Empty", 0);
        String before = past.view();
        phone.rename("A", "Trash/A");
        phone.delete("Trash/A/a");
        phone.rename("B/b", "B/x");
        phone.rename("B", "X");
        phone.rename("C", "Y");
        phone.rename("D", "C");
        phone.delete("Empty");

        undoLeaves(before);
        assertTrue(past.owner().current().isSubscribed(PastRig.name("A/a")));
    }

    @Test
    void mailboxesKeepTheNamesThatOthersGaveThem() {
        past.fill("A/a", 1);
        past.fill("B", 1);
        phone.rename("A", "X");
        laptop.rename("X", "Y");
        phone.rename("B", "Z");
        laptop.create("B");

        assertEquals(1, undoLeaves("B:; Y:; Y/a: 1; Z: 2"));
    }

    @Test
    void renamingInboxIsAMove() {
        past.fill("INBOX", 2);
        phone.rename("INBOX", "Old");

        undoLeaves("INBOX: 1 2; Old:");
    }

    @Test
    void aMailboxIsNotSharedWithMoreUsersThanBefore() {
        past.fill("A/private", 1);
        var anyone = new AclIdentifier.Anyone();
        laptop.execute(
                new Request.SetAcl(
                        PastRig.name("A"),
                        anyone,
                        false,
                        new RightsChange.Replace(Rights.parse("lr"))));
        phone.delete("A/private");

        undoLeaves("A:; A/private: 1");
        assertTrue(past.mailbox("A/private").acl().isEmpty());
    }

    @Test
    void twoAtOnceRestoreEachMessageOnce() {
        past.fill("A", 2);
        past.fill("B", 2);
        String before = past.view();
        phone.delete("A");
        phone.move("B", "Trash", 3);
        var other = new AtomicLong();

        Recovered slow =
                undo(PastRig.overtakenBy(() -> other.set(undo(RecoveryRun.QUIET).messages())));

        assertEquals(List.of(3L, 0L), List.of(other.get(), slow.messages()));
        assertEquals(before, past.view());
    }

    @Test
    void refusesMoreThanItsLimitBeforeAnyChange() {
        past.fill("A", 4);
        phone.move("A", "Trash");
        var small = new UndoChanges(past.node, past.restore, 3);

        PastRig.assertRefused(
                MailError.LIMIT, () -> small.undo(PastRig.ACCOUNT, program(), RecoveryRun.QUIET));
        assertEquals("A:; Trash: 1 2 3 4", past.view());
    }

    @Test
    void selectsByDeviceAndTime() {
        past.fill("A", 3);
        phone.expunge("A", 1);
        Instant until = past.clock.instant();
        phone.expunge("A", 2);
        laptop.expunge("A", 3);
        var device =
                new Program(
                        Set.of(),
                        Optional.of("password"),
                        Optional.of("phone"),
                        Optional.empty(),
                        since,
                        Optional.of(until));

        new UndoChanges(past.node, past.restore, 10)
                .undo(PastRig.ACCOUNT, device, RecoveryRun.QUIET);

        assertEquals("A: 1", past.view());
    }

    @RepeatedTest(100)
    void takesBackAllThatAProgramDidAloneAlsoIfInterrupted(RepetitionInfo seed) {
        var random = new Random(seed.getCurrentRepetition());
        List.of("A", "A/a", "B", "INBOX").forEach(it -> past.fill(it, 3));
        laptop.flag("A", "+k");
        String before = past.view();
        for (int i = 0; i < 12; i++) {
            change(phone, random);
        }

        try {
            undo(PastRig.interruptedAt(1 + random.nextInt(8)));
        } catch (MailException interrupted) {
            assertEquals("interrupted", interrupted.getMessage());
        }
        if (undo().kept() > 0) { // a name is taken
            assertEquals(12, past.owner().current().messageCount(), past::history);
            return;
        }

        // Mailboxes that it created stay, empty.
        List<String> after = new ArrayList<>(List.of(past.view().split("; ", -1)));
        after.removeIf(it -> it.endsWith(":"));
        assertEquals(before, String.join("; ", after), past::history);
    }

    @RepeatedTest(100)
    @Tag("slow")
    void losesNoMailAmongTheChangesOfOthers(RepetitionInfo seed) {
        var random = new Random(seed.getCurrentRepetition());
        List.of("A", "A/a", "B", "INBOX").forEach(it -> past.fill(it, 3));
        for (int i = 0; i < 16; i++) {
            change(random.nextBoolean() ? phone : laptop, random);
        }
        long[] before = NewContents.of(past.owner().current()).toArray();

        undo();

        var after = NewContents.of(past.owner().current());
        assertTrue(LongStream.of(before).allMatch(after::contains), past::view);
    }

    private void change(PastRig.Device device, Random random) {
        List<String> names =
                past.owner().current().mailboxes().stream()
                        .map(it -> it.name().value())
                        .sorted()
                        .toList();
        String from = names.get(random.nextInt(names.size()));
        String to = names.get(random.nextInt(names.size()));
        long[] some = random.longs(8, 1, 13).toArray();
        boolean isFixed = from.equals("Trash") || from.equals("INBOX");
        try {
            switch (random.nextInt(8)) {
                case 0, 1 -> device.move(from, to, some);
                case 2 -> device.copy(from, to, some);
                case 3 -> device.copyAndExpunge(from, to, some);
                case 4 -> device.expunge(from, some);
                case 5 -> device.flag(from, random.nextBoolean() ? "+\\Seen" : "-k", some);
                case 6 ->
                        device.rename(
                                isFixed ? "B" : from,
                                List.of("A", "B", "X", to + "/x").get(random.nextInt(4)));
                default -> device.delete(isFixed ? "A/a" : from);
            }
        } catch (MailException refused) {
            assertNotEquals(MailError.UNAVAILABLE, refused.error());
        }
    }
}
