package io.culver.mailbox.domain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What folders count as, and which keywords count. */
class FolderRulesTest {
    private static final Optional<SpecialUse> TRASH = Optional.of(SpecialUse.TRASH);

    @ParameterizedTest
    @ValueSource(strings = {"Deleted Messages", "Корзина/2019", "INBOX/trash", "[Gmail]/Bin"})
    void aTrashByNameNeverExpires(String name) {
        Story story = Story.with(name);
        story.append(name, 1);
        assertEquals(TRASH, DiscardedMail.kindOf(story.state(), story.mailbox(name)));
        story.grant(
                new Request.ExpireMessages(
                        story.id(name), SpecialUse.TRASH, Instant.parse("2999-01-01T00:00:00Z")));
        assertEquals(1, story.mailbox(name).messages().count());
    }

    @Test
    void onlyANewMailboxTakesAVacantUse() {
        Story story = Story.with("Trash");
        for (String name : List.of("Projects/Trash", "Papierkorb", "Corbeille")) {
            story.grant(new Request.CreateMailbox(new MailboxName(name), Optional.empty(), true));
        }
        assertEquals(
                List.of(story.mailbox("Papierkorb")),
                story.state().mailboxes().stream().filter(it -> it.use().equals(TRASH)).toList());
        assertFalse(DiscardedMail.isInTrash(story.state(), new MailboxName("Projects/Trash")));
    }

    private static Flags many(String prefix) {
        return Flags.copyOf(
                IntStream.range(0, MailboxLimits.KEYWORDS)
                        .mapToObj(i -> Flag.of(prefix + i))
                        .toList());
    }

    @Test
    void unusedKeywordsMakeRoom() {
        Story story = Story.with("a");
        for (int uid = 1; uid < 5; uid++) {
            story.append("a", many("round" + uid + "-"));
            story.store("a", Story.uids(uid, uid), Story.replace());
            assertTrue(story.mailbox("a").keywords().size() <= MailboxLimits.KEYWORDS);
            assertEquals(List.of(), story.mailbox("a").announcedKeywords());
        }
        story.append("a", many("last"));
        story.store("a", Story.uids(5, 5), Story.replace("last1"));
        var append =
                new Request.AppendMessages(
                        new MailboxName("a"), List.of(story.message(1, Story.flags("new"))));
        Attempt attempt = Attempt.first(story.newOp());
        assertFalse(Outline.of(story.state()).decides(attempt, new Actor.Owner(), append));
        story.store("a", Story.uids(1, 1), Story.add("new"));
        assertEquals(
                List.of(Flag.of("last1"), Flag.of("new")), story.mailbox("a").keywords().toList());
    }

    @Test
    void thePaperClipTakesNoRoom() {
        Story story = Story.with("a", "INBOX");
        story.append("a", many("k"), Flags.of(Flag.HAS_ATTACHMENT));
        story.grant(new Request.CopyMessages(story.id("a"), Story.uids(1, 2), MailboxName.INBOX));
        assertEquals(Flags.of(Flag.HAS_ATTACHMENT), story.flagsOf("INBOX", 2));
    }

    @Test
    void lostMailReturnsToAMailboxThatIsFullOfKeywords() {
        Story story = Story.with("a");
        story.append("a", many("k"));
        story.grant(
                new Request.RestoreMessages(
                        new MailboxName("a"),
                        List.of(story.message(1, Story.flags("old", "k1"))),
                        story.state().seq(),
                        Request.RestoreMessages.Scope.MAILBOX));
        assertEquals(Story.flags("k1"), story.flagsOf("a", 2));
    }
}
