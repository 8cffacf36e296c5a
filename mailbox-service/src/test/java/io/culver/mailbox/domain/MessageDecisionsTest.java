package io.culver.mailbox.domain;

import static io.culver.mailbox.domain.Story.add;
import static io.culver.mailbox.domain.Story.flags;
import static io.culver.mailbox.domain.Story.remove;
import static io.culver.mailbox.domain.Story.replace;
import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccessControlList;
import io.culver.model.Actor;
import io.culver.model.AppendResult;
import io.culver.model.Attempt;
import io.culver.model.CopyResult;
import io.culver.model.ExpungeResult;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import io.culver.model.ModSeq;
import io.culver.model.QuotaLimits;
import io.culver.model.StoreResult;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** APPEND, STORE, EXPUNGE, COPY and MOVE. RFC 9051 §6.3.12, §6.4.3, §6.4.6 to §6.4.8 */
class MessageDecisionsTest {
    private static final MailboxName TARGET = new MailboxName("b");

    private static List<MessageRow> rows(MailboxState mailbox) {
        return mailbox.messages().select(uids(1, Uid.MAX)).stream()
                .flatMap(SelectedRows::stream)
                .toList();
    }

    /** Rules F1, F2, F11. */
    @Test
    void appendAssignsAscendingUidsAndOneModSeq() {
        Story story = Story.with("a");

        AppendResult first = story.append("a", 2);
        AppendResult second = story.append("a", 3);

        assertEquals(uids(1, 2), first.uids());
        assertEquals(uids(3, 5), second.uids());
        assertEquals(6, story.mailbox("a").uidNext().value());
        assertEquals(second.modSeq(), story.mailbox("a").highestModSeq());
        assertTrue(second.modSeq().isAfter(first.modSeq()));
        assertEquals(
                List.of(first.modSeq(), second.modSeq()),
                rows(story.mailbox("a")).stream().map(MessageRow::modSeq).distinct().toList());
    }

    @Test
    void appendRefusesMissingTargetsAndUnreservedIds() {
        Story story = Story.with("a");
        NewMessage message = story.message(1, Flags.NONE);

        assertEquals(
                MailError.INVALID,
                story.refusal(new Request.AppendMessages(new MailboxName("a"), List.of(message))));
        assertEquals(
                MailError.INVALID,
                story.refusal(new Request.AppendMessages(new MailboxName("a"), List.of())));
        assertEquals(
                MailError.NO_SUCH_TARGET,
                story.refusal(new Request.AppendMessages(TARGET, List.of(message))));
    }

    @Test
    void storeTouchesOnlyMessagesThatChange() {
        Story story = Story.with("a");
        story.append("a", flags("\\Seen"), Flags.NONE, flags("\\Seen"), Flags.NONE);

        StoreResult stored = ((Answer.Stored) story.store("a", uids(1, 9), add("\\Seen"))).result();

        assertEquals(UidSet.builder().add(new Uid(2)).add(new Uid(4)).build(), stored.changed());
        assertEquals(0, story.mailbox("a").messages().unseen());
        assertTrue(stored.modSeq().isAfter(rows(story.mailbox("a")).get(0).modSeq()));
        assertEquals(stored.modSeq(), rows(story.mailbox("a")).get(1).modSeq());
    }

    /** Rule F9. */
    @Test
    void storeOfPresentFlagsChangesNothing() {
        Story story = Story.with("a");
        story.append("a", flags("\\Seen", "$Work"));
        ModSeq before = story.state().seq();

        for (var change : List.of(add("\\Seen"), remove("$Other"), replace("$work", "\\Seen"))) {
            StoreResult stored = ((Answer.Stored) story.store("a", uids(1, 1), change)).result();
            assertEquals(UidSet.EMPTY, stored.changed());
            assertEquals(before, stored.modSeq());
        }
        assertEquals(before, story.state().seq());
        assertEquals(List.of(Flag.of("$Work")), story.mailbox("a").keywords().toList());
    }

    @Test
    void keywordsKeepTheOrderAndTheSpellingOfFirstUse() {
        Story story = Story.with("a", "b");
        story.append("a", flags("$Zebra"), Flags.NONE);
        story.append("b", flags("$apple"));
        story.store("a", uids(2, 2), add("$ZEBRA", "$Apple"));
        story.grant(new Request.CopyMessages(story.id("a"), uids(2, 2), TARGET));

        assertEquals("[$Zebra, $Apple]", story.mailbox("a").keywords().toString());
        assertEquals("[$Apple, $Zebra]", story.flagsOf("a", 2).toString());
        assertEquals("[$apple, $Zebra]", story.mailbox("b").keywords().toString());
        assertEquals("[$apple, $Zebra]", story.flagsOf("b", 2).toString());
    }

    @Test
    void keywordsAreLimited() {
        Story story = Story.with("a", "b");
        List<Flag> many =
                IntStream.range(0, MailboxLimits.KEYWORDS).mapToObj(i -> Flag.of("k" + i)).toList();
        story.append("a", Flags.copyOf(many), Flags.NONE);
        story.append("b", flags("other"));

        Request store = new Request.StoreFlags(story.id("a"), uids(2, 2), add("one-more"));
        assertEquals(MailError.LIMIT, story.refusal(store));
        Request copy = new Request.CopyMessages(story.id("a"), uids(1, 2), TARGET);
        assertEquals(MailError.LIMIT, story.refusal(copy));
        story.store("a", uids(1, 2), add("K7"));
    }

    @Test
    void expungeRemovesOnlyDeletedMessages() {
        Story story = Story.with("a");
        Flags deleted = flags("\\Deleted");
        story.append("a", deleted, Flags.NONE, deleted, deleted);

        ExpungeResult expunged =
                ((Answer.Expunged) story.grant(new Request.Expunge(story.id("a"), uids(1, 3))))
                        .result();

        assertEquals(UidSet.builder().add(new Uid(1)).add(new Uid(3)).build(), expunged.expunged());
        assertEquals(2, story.mailbox("a").messages().count());
        assertEquals(1, story.mailbox("a").messages().deleted());
        assertEquals(5, story.mailbox("a").uidNext().value());
        assertEquals(expunged.modSeq(), story.mailbox("a").highestModSeq());
    }

    /** Rules F10, H14, H20. */
    @Test
    void copyKeepsEverythingButUidModSeqAndSaveDate() {
        Story story = Story.with("a", "b");
        story.append("a", flags("\\Seen"), flags("$Work"), Flags.NONE);
        story.pass(Duration.ofSeconds(2));

        CopyResult copied =
                ((Answer.Copied)
                                story.grant(
                                        new Request.CopyMessages(
                                                story.id("a"), uids(2, 9), TARGET)))
                        .result();

        assertEquals(uids(2, 3), copied.sourceUids());
        assertEquals(uids(1, 2), copied.targetUids());
        MessageRow from = rows(story.mailbox("a")).get(1);
        MessageRow to = rows(story.mailbox("b")).get(0);
        assertEquals(
                new MessageRow(
                        new Uid(1),
                        from.email(),
                        from.thread(),
                        from.flags(),
                        copied.modSeq(),
                        from.size(),
                        from.internalDate(),
                        from.saved().plusSeconds(2)),
                to);
        assertEquals(3, story.mailbox("a").messages().count());
    }

    /** Rules F10, I7. */
    @Test
    void moveRemovesTheSource() {
        Story story = Story.with("a", "b");
        story.append("a", 4);

        story.grant(new Request.MoveMessages(story.id("a"), uids(2, 3), TARGET));

        assertEquals(2, story.mailbox("a").messages().count());
        assertEquals(2, story.mailbox("b").messages().count());
        assertEquals(story.state().seq(), story.mailbox("a").highestModSeq());
        assertEquals(story.state().seq(), story.mailbox("b").highestModSeq());
    }

    @Test
    void moveIntoTheSameMailboxAssignsNewUids() {
        Story story = Story.with("b");
        story.append("b", 3);

        CopyResult moved =
                ((Answer.Copied)
                                story.grant(
                                        new Request.MoveMessages(
                                                story.id("b"), uids(1, 2), TARGET)))
                        .result();

        assertEquals(uids(4, 5), moved.targetUids());
        assertEquals(uids(3, 5), story.mailbox("b").messages().uids());
    }

    @Test
    void replaceIsOneChange() {
        Story story = Story.with("a", "b");
        story.append("a", 3);
        story.grant(new Request.ReserveEmailIds(1));
        NewMessage replacement =
                story.message(story.state().nextEmail().value() - 1, flags("\\Seen"));

        AppendResult inOther =
                ((Answer.Appended)
                                story.grant(
                                        new Request.ReplaceMessage(
                                                story.id("a"), new Uid(2), TARGET, replacement, 0)))
                        .result();
        assertEquals(uids(1, 1), inOther.uids());
        assertEquals(story.id("b"), inOther.mailbox());
        assertEquals(uids(1, 3).minus(uids(2, 2)), story.mailbox("a").messages().uids());
        assertEquals(inOther.modSeq(), story.mailbox("a").highestModSeq());
        assertEquals(inOther.modSeq(), story.mailbox("b").highestModSeq());

        AppendResult inSame =
                ((Answer.Appended)
                                story.grant(
                                        new Request.ReplaceMessage(
                                                story.id("a"),
                                                new Uid(3),
                                                new MailboxName("a"),
                                                replacement,
                                                0)))
                        .result();
        assertEquals(uids(4, 4), inSame.uids());
        assertEquals(2, story.mailbox("a").messages().count());
    }

    @Test
    void replaceOfAnExpungedMessageStoresNothing() {
        Story story = Story.with("a", "b");
        story.append("a", 1);
        story.grant(new Request.ReserveEmailIds(1));
        NewMessage replacement = story.message(1, Flags.NONE);
        ModSeq before = story.state().seq();

        assertEquals(
                MailError.NO_SUCH_MESSAGE,
                story.refusal(
                        new Request.ReplaceMessage(
                                story.id("a"), new Uid(2), TARGET, replacement, 0)));
        assertEquals(
                MailError.NO_SUCH_MAILBOX,
                story.refusal(
                        new Request.ReplaceMessage(
                                new MailboxId(99), new Uid(1), TARGET, replacement, 0)));
        assertEquals(
                MailError.NO_SUCH_TARGET,
                story.refusal(
                        new Request.ReplaceMessage(
                                story.id("a"),
                                new Uid(1),
                                new MailboxName("nope"),
                                replacement,
                                0)));
        assertEquals(before, story.state().seq());
    }

    @Test
    void copyAndMoveOfMissingMessagesChangeNothing() {
        Story story = Story.with("a", "b");
        ModSeq before = story.state().seq();

        CopyResult copied =
                ((Answer.Copied)
                                story.grant(
                                        new Request.MoveMessages(
                                                story.id("a"), uids(7, 9), TARGET)))
                        .result();

        assertTrue(copied.sourceUids().isEmpty());
        assertEquals(before, story.state().seq());
    }

    @Test
    void refusesMissingMailboxes() {
        Story story = Story.with("a");
        MailboxId gone = new MailboxId(99);

        assertEquals(
                MailError.NO_SUCH_MAILBOX,
                story.refusal(new Request.StoreFlags(gone, uids(1, 1), add("\\Seen"))));
        assertEquals(
                MailError.NO_SUCH_MAILBOX, story.refusal(new Request.Expunge(gone, uids(1, 1))));
        assertEquals(
                MailError.NO_SUCH_MAILBOX,
                story.refusal(new Request.CopyMessages(gone, uids(1, 1), new MailboxName("a"))));
        assertEquals(
                MailError.NO_SUCH_TARGET,
                story.refusal(new Request.MoveMessages(story.id("a"), uids(1, 1), TARGET)));
    }

    @Test
    void refusesMessagesWhenUidsRunOut() {
        Story story = Story.with("a");
        story.grant(new Request.ReserveEmailIds(1));
        MailboxState full =
                new MailboxState(
                        story.id("a"),
                        new MailboxName("a"),
                        story.mailbox("a").uidValidity(),
                        new Uid(Uid.MAX),
                        ModSeq.ZERO,
                        Keywords.NONE,
                        story.mailbox("a").use(),
                        Annotations.NONE,
                        AccessControlList.NONE,
                        Optional.empty(),
                        Messages.NONE);
        AccountState state =
                AccountState.of(
                        story.state().counters(),
                        List.of(full),
                        List.of(),
                        Map.of(),
                        Annotations.NONE,
                        OpWindow.EMPTY);
        Request append =
                new Request.AppendMessages(
                        new MailboxName("a"), List.of(story.message(1, Flags.NONE)));

        Decision decision =
                Decider.decide(
                        state,
                        RecentChanges.beginningAfter(state.seq()),
                        Attempt.first(story.newOp()),
                        Instant.EPOCH,
                        new Actor.Owner(),
                        append,
                        () -> QuotaLimits.NONE);

        assertEquals(MailError.LIMIT, ((Decision.Refuse) decision).refusal().error());
    }
}
