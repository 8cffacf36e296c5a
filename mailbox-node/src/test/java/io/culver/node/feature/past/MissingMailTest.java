package io.culver.node.feature.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.Origin;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.feature.past.history.AccountPast;
import io.culver.node.feature.past.history.MessageStory;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.feature.past.history.Recovered;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.history.RestoreMail;
import io.culver.node.feature.past.timeline.Loss;
import io.culver.node.feature.past.timeline.LossId;
import io.culver.node.feature.past.timeline.MissingMail;
import io.culver.node.feature.past.timeline.Reading;
import io.culver.node.feature.past.timeline.RowRange;
import io.culver.node.frame.access.SupportConsent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What has vanished is listed as a person thinks of it, and comes back to where it was. */
class MissingMailTest {
    private static final AccountId ACCOUNT = PastRig.ACCOUNT;
    private static final MissingMail.Choice ALL = choice(Set.of());

    private final PastRig past = new PastRig();
    private final PastRig.Device phone = past.phone;
    private final PastRig.Device laptop = past.laptop;

    private static MissingMail.Choice choice(Set<String> losses) {
        return new MissingMail.Choice(
                Set.copyOf(losses.stream().map(LossId::new).toList()),
                Optional.empty(),
                Optional.empty(),
                Set.of());
    }

    private List<Loss> all() {
        return past.missing.list(ACCOUNT, Optional.empty(), Optional.empty());
    }

    /** Each as mailbox, kind, messages, and those in the trash. */
    private List<String> losses() {
        return all().stream()
                .map(it ->
                        "%s %s %s %s"
                                .formatted(it.mailbox(), it.kind(), it.messages(), it.inTrash()))
                .toList();
    }

    private Recovered bringBack(RecoveryRun run) {
        return PastRig.bringBack(past.missing, ALL, run);
    }

    private void bringBackLeaves(String view) {
        Recovered preview = bringBack(PastRig.PREVIEW);
        assertEquals(preview.mailboxes(), bringBack(RecoveryRun.QUIET).mailboxes());
        assertEquals(view, past.view());
        assertEquals(List.of(), losses());
        assertEquals(List.of(), bringBack(RecoveryRun.QUIET).mailboxes());
    }

    @Test
    void groupsByMailboxDeviceAndPauseLargestFirst() {
        past.fill("A", 7);
        phone.expunge("A", 1);
        laptop.expunge("A", 2, 3);
        phone.expunge("A", 4, 5);
        past.clock.advance(PastLimits.LOSS_PAUSE);
        phone.expunge("A", 6);

        assertEquals(List.of("A EXPUNGED 3 0", "A EXPUNGED 2 0", "A EXPUNGED 1 0"), losses());
        Loss second = all().get(1);
        Reading reading = past.timelines.of(ACCOUNT);
        assertEquals(PastRig.login("laptop"), second.author().origin());
        assertEquals(
                List.of(2L, 3L),
                past.missing
                        .messages(reading, reading.own(), new LossId(second.id()))
                        .map(it -> it.email().value())
                        .toList());

        PastRig.bringBack(past.missing, choice(Set.of(second.id())), RecoveryRun.QUIET);
        assertEquals("A: 2 3 7", past.view());
    }

    @Test
    void mailInTheTrashIsMissingWhereItWasBefore() {
        past.fill("A", 6);
        past.fill("B", 0);
        laptop.flag("A", "+k", 1, 2);
        phone.move("A", "Trash", 1, 2);
        phone.copyAndExpunge("A", "Trash", 3, 4, 5);
        phone.copyAndExpunge("A", "B", 6);
        laptop.move("Trash", "B", 5);
        laptop.expunge("Trash", 1, 3);

        assertEquals(List.of("A TRASHED 4 2"), losses());
        bringBackLeaves("A: 3 4 1[k] 2[k]; B: 5 6");
    }

    @Test
    void deletedMailboxesComeBackAlsoThroughTheTrash() {
        past.fill("A", 3);
        past.fill("A/a", 2);
        past.fill("B", 1);
        past.fill("Empty", 0);
        String before = past.view();
        MailboxId id = past.mailbox("A").id();
        phone.rename("A", "Trash/A");
        phone.rename("B", "Trash/B");
        phone.delete("Trash/B");
        phone.delete("Empty");

        assertEquals(
                List.of(
                        "A MAILBOX_DELETED 5 5",
                        "B MAILBOX_DELETED 1 0",
                        "Empty MAILBOX_DELETED 0 0"),
                losses());
        bringBackLeaves(before);
        assertEquals(id, past.mailbox("A").id());
    }

    @Test
    void mailFollowsItsRenamedMailboxAndCanVanishAgain() {
        past.fill("A", 2);
        phone.expunge("A");
        laptop.rename("A", "B");
        bringBackLeaves("B: 1 2");

        phone.expunge("B", 1);
        laptop.move("B", "INBOX");
        assertEquals(List.of("B EXPUNGED 1 0"), losses());
    }

    @Test
    void aMessageOfTwoMailboxesReturnsToBoth() {
        past.fill("A", 1);
        past.fill("B", 0);
        past.fill("C", 0);
        phone.copy("A", "B");
        phone.copyAndExpunge("A", "C");
        phone.move("B", "Trash");
        phone.expunge("C");

        bringBackLeaves("A:; B: 1; C: 1");
    }

    @Test
    void withoutRoomThePreviewSaysSoAndNothingChanges() {
        past.fill("A", 2);
        past.fill("B", 3);
        phone.move("A", "Trash");
        phone.delete("B");
        past.nobody.execute(
                new Request.SetQuota(Map.of(QuotaResource.MESSAGE, new QuotaSetting.AtMost(4))));
        String before = past.view();

        assertEquals(
                List.of(new Recovered.Shortage(QuotaResource.MESSAGE, 3, 2)),
                bringBack(PastRig.PREVIEW).shortages());
        assertEquals(
                "The quota has room for 2 more messages, and 3 would come back. Nothing was changed",
                PastRig.assertRefused(MailError.OVER_QUOTA, () -> bringBack(RecoveryRun.QUIET))
                        .getMessage());
        assertEquals(before, past.view());
    }

    @Test
    void anInterruptedRunIsContinuedWhileAnotherNodeDoesTheSame() {
        past.fill("A", 4500);
        String before = past.view();
        phone.delete("A");
        AccountOwners node = past.rig.node();
        var other = new MissingMail(past.timelines(node));

        PastRig.assertRefused(MailError.UNAVAILABLE, () -> bringBack(PastRig.interruptedAt(2)));
        assertEquals(List.of("A MAILBOX_DELETED 2500 0"), losses());
        Recovered slow =
                bringBack(
                        PastRig.overtakenBy(
                                () -> PastRig.bringBack(other, ALL, RecoveryRun.QUIET)));

        assertEquals(0, slow.messages());
        assertEquals(before, past.view());
    }

    @Test
    void aRestoreBelowAFolderIsContinuedAndMadeOnce() {
        past.fill("A", 4500);
        phone.copy("A", "A", 1);
        Instant then = past.clock.instant().minusMillis(1);
        Function<RecoveryRun, Recovered> restore =
                run ->
                        past.restore.restore(
                                ACCOUNT, then, Optional.empty(), PastRig.name("Then"), run);

        assertEquals(4501, restore.apply(PastRig.PREVIEW).messages());
        PastRig.assertRefused(MailError.UNAVAILABLE, () -> restore.apply(PastRig.interruptedAt(2)));
        var other = new AtomicLong();
        Recovered slow =
                restore.apply(
                        PastRig.overtakenBy(
                                () -> other.set(restore.apply(RecoveryRun.QUIET).messages())));

        assertEquals(List.of(2501L, 0L), List.of(other.get(), slow.messages()));
        List<NewMessage> copies = NewMessage.all(past.mailbox("Then/A").messages());
        assertEquals(
                NewMessage.all(past.mailbox("A").messages()).stream()
                        .map(NewMessage::internalDate)
                        .toList(),
                copies.stream().map(NewMessage::internalDate).toList());
        assertEquals(copies.getFirst(), copies.getLast());
        assertTrue(copies.stream().allMatch(it -> it.email().value() > 4500));
        PastRig.assertRefused(MailError.ALREADY_EXISTS, () -> restore.apply(RecoveryRun.QUIET));
    }

    @Test
    void aRestoreInPlaceAddsOnlyWhatWasLost() {
        past.fill("A", 4);
        past.fill("B", 1);
        past.fill("C", 1);
        Instant then = past.clock.instant().minusMillis(1);
        phone.expunge("A", 1);
        phone.move("A", "Trash", 2);
        phone.move("A", "INBOX", 3);
        phone.rename("B", "Trash/B");
        phone.delete("C");
        past.fill("A", 1);

        Recovered done =
                past.restore.restoreInPlace(ACCOUNT, then, Optional.empty(), RecoveryRun.QUIET);

        assertEquals("A: 1 2 4 7; B: 5; C: 6; INBOX: 3", past.view());
        assertEquals(List.of(4L, 1L), List.of(done.messages(), done.kept()));
        assertEquals(
                List.of(),
                past.restore
                        .restoreInPlace(ACCOUNT, then, Optional.empty(), RecoveryRun.QUIET)
                        .mailboxes());
    }

    @Test
    void undeleteLeavesTheTrashAloneAndRestoresOnceWhateverTheTarget() {
        past.fill("A", 3);
        phone.move("A", "Trash", 1, 2);
        phone.expunge("Trash", 1);
        var any =
                new RestoreMail.DeletedMessageFilter(
                        Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        past.restore.undelete(
                ACCOUNT,
                any,
                MailboxName.INBOX,
                PastRig.overtakenBy(() -> past.missing.undelete(ACCOUNT, any, RecoveryRun.QUIET)));

        assertEquals("A: 1 3; Trash: 2", past.view());
    }

    @Test
    void expiredMailIsNoLossWhoeverAskedForTheExpiry() {
        past.nobody.execute(
                new Request.CreateMailbox(PastRig.name("Junk"), Optional.of(SpecialUse.JUNK)));
        past.fill("Junk", 1);
        past.fill("A", 1);
        phone.move("A", "Trash");
        String trashed = all().getFirst().id();
        past.clock.advance(Duration.ofDays(2));
        var panel = past.new Device(new Origin.Operator());
        for (MailboxState it : List.of(past.mailbox("Junk"), past.mailbox("Trash"))) {
            panel.execute(
                    new Request.ExpireMessages(
                            it.id(), it.use().orElseThrow(), past.clock.instant()));
        }

        assertEquals(List.of(), losses());
        bringBackLeaves("A:");

        PastRig.bringBack(past.missing, choice(Set.of(trashed)), RecoveryRun.QUIET);
        assertEquals("A: 2", past.view());
    }

    @Test
    void mailWithACopyElsewhereIsMissingButNotGone() {
        past.fill("A", 3);
        laptop.copy("A", "INBOX", 1);
        phone.expunge("A");

        assertEquals(List.of("A EXPUNGED 3 0"), losses());
        assertEquals(2, all().getFirst().gone().size());
    }

    @Test
    void bringingBackRefusesARowWhoseUndoRemovesMail() {
        past.fill("Trash", 1);
        phone.move("Trash", "INBOX");
        Reading reading = past.timelines.of(ACCOUNT);
        RowRange row = reading.all(reading.own()).rows().getFirst().range();
        var choice =
                new MissingMail.Choice(Set.of(row), Optional.empty(), Optional.empty(), Set.of());

        PastRig.assertRefused(
                MailError.INVALID,
                () -> PastRig.bringBack(past.missing, choice, RecoveryRun.QUIET));
    }

    @Test
    void lossesEndWithTheRetention() {
        past.fill("A", 1);
        Instant then = past.clock.instant();
        phone.expunge("A");
        past.clock.advance(Duration.ofDays(15));

        assertEquals(List.of(), losses());
        PastRig.assertRefused(
                MailError.CANNOT,
                () -> past.missing.list(ACCOUNT, Optional.empty(), Optional.of(then)));
    }

    @Test
    void keepsTheLatestDevices() {
        past.fill("A", PastLimits.DEVICES + 3);
        phone.expunge("A", 1, 2);
        MailboxState mailbox = past.mailbox("A");
        for (int i = 3; i <= PastLimits.DEVICES + 3; i++) {
            past.new Device(PastRig.login("p" + i))
                    .execute(
                            new Request.RemoveMessages(
                                    mailbox.id(), mailbox.uidValidity(), UidSet.of(new Uid(i))));
        }

        var devices =
                new AccountPast(past.node, past.rig.store().messages(), past.groups)
                        .activity(ACCOUNT, Optional.empty());
        assertEquals(PastLimits.DEVICES, devices.size());
        assertEquals(List.of("p" + (PastLimits.DEVICES + 3)), devices.getFirst().sessions());
    }

    @Test
    void aStoryKeepsItsLatestEvents() {
        past.fill("A", 1);
        for (int i = 0; i < PastLimits.STORY_EVENTS; i++) {
            phone.flag("A", i % 2 == 0 ? "+k" : "-k");
        }
        var stories = new AccountPast(past.node, past.rig.store().messages(), past.groups);

        MessageStory story = stories.stories(ACCOUNT, List.of(new EmailId(1))).getFirst().story();

        assertEquals(1, story.omitted());
        assertEquals(PastLimits.STORY_EVENTS, story.events().size());
    }

    @Test
    void consentEndsAfterADayAndCannotBeStoredForLonger() {
        var consent = new SupportConsent(past.node, past.clock);
        Instant end = consent.give(ACCOUNT);
        past.clock.advance(Duration.ofHours(23));
        assertEquals(end, consent.give(ACCOUNT));
        past.clock.advance(Duration.ofHours(1));
        assertEquals(Optional.empty(), consent.until(ACCOUNT));

        for (String value : List.of("2999-01-01T00:00:00Z", "always")) {
            Octets octets = Octets.wrap(value.getBytes(StandardCharsets.US_ASCII));
            phone.execute(
                    new Request.SetMetadata(
                            Optional.empty(), Map.of(SupportConsent.NAME, Optional.of(octets))));
            assertEquals(Optional.empty(), consent.until(ACCOUNT));
        }
    }
}
