package io.culver.mailbox.domain;

import static io.culver.mailbox.domain.Story.add;
import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountNews;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Uid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The events of all mailboxes of an account, for NOTIFY. RFC 5465 */
class NotifyEventsTest {
    private final Story story = Story.with("INBOX", "a", "a/b", "c");
    private final ModSeq before = story.state().seq();

    private AccountNews since(ModSeq since) {
        return since(since, story.history());
    }

    private AccountNews since(ModSeq since, RecentChanges history) {
        return NotifyEvents.since(
                story.state(), history, since, _ -> new Uid(1), new Actor.Owner());
    }

    private static List<String> events(AccountNews news) {
        return news.events().stream()
                .map(it ->
                        it.before().map(old -> old.value() + " -> ").orElse("")
                                + it.mailbox().value()
                                + " "
                                + it.kind())
                .toList();
    }

    private static List<String> names(AccountNews news) {
        return news.names().stream().map(it -> it.listed().name().value()).toList();
    }

    @Test
    void reportsMailboxesWithChangedMessages() {
        story.append("a", 3);
        story.store("a", uids(1, 2), add("\\Seen"));
        story.grant(new Request.MoveMessages(story.id("a"), uids(1, 1), new MailboxName("c")));

        AccountNews news = since(before);

        assertEquals(List.of("a MESSAGES", "a FLAGS", "a MESSAGES", "c MESSAGES"), events(news));
        assertEquals(List.of("a", "c"), names(news));
        assertEquals(story.state().seq(), news.upTo());
        var a = news.names().getFirst();
        assertTrue(a.hasChildren());
        assertEquals(Optional.of(1L), a.status().map(it -> it.unseen()));
    }

    @Test
    void reportsNamesWithTheirParents() {
        story.grant(Story.rename("a", "x/y"));
        story.grant(Story.delete("x/y/b"));
        story.grant(new Request.Subscribe(new MailboxName("nowhere")));

        AccountNews news = since(before);

        assertEquals(
                List.of(
                        "x NAME",
                        "x FLAGS",
                        "a -> x/y NAME",
                        "x/y FLAGS",
                        "x/y/b NAME",
                        "nowhere SUBSCRIPTION"),
                events(news));
        assertEquals(List.of("a", "nowhere", "x", "x/y", "x/y/b"), names(news));
        assertEquals(
                List.of(false, false, true, true, false),
                news.names().stream().map(it -> it.status().isPresent()).toList());
    }

    @Test
    void reportsChangedAnnotations() {
        var comment = new AnnotationName("/shared/comment");
        Map<AnnotationName, Optional<Octets>> set =
                Map.of(comment, Optional.of(Octets.copyOf(new byte[] {'x'})));
        story.grant(new Request.SetMetadata(Optional.of(new MailboxName("c")), set));
        story.grant(new Request.SetMetadata(Optional.empty(), set));

        AccountNews news = since(before);

        assertEquals(
                List.of(Optional.of(new MailboxName("c")), Optional.empty()),
                news.annotated().stream().map(AccountNews.Annotated::mailbox).toList());
        assertEquals(List.of(comment), news.annotated().getFirst().annotations());
        assertEquals(List.of("c"), names(news));
    }

    @Test
    void omitsMessagesOfDeletedMailboxes() {
        story.append("c", 1);
        story.grant(Story.delete("c"));

        assertEquals(List.of("c NAME"), events(since(before)));
    }

    @Test
    void reportsAllNamesIfTheHistoryIsTooShort() {
        story.append("a", 1);

        AccountNews news = since(before, story.history().newest(1, 0));

        assertTrue(news.isWhole());
        assertEquals(List.of("INBOX", "a", "a/b", "c"), names(news));
        assertEquals(List.of(), news.events());
    }

    /** Entries of version 1 do not have the names of deleted mailboxes. */
    @Test
    void reportsAllNamesAfterADeletionWithoutAName() {
        ModSeq last = story.state().seq();
        var deletion = new Change.MailboxDeleted(story.id("c"), Optional.empty());
        RecentChanges older =
                RecentChanges.beginningAfter(new ModSeq(last.value() - 1))
                        .plus(
                                new RecentChanges.Committed(
                                        last,
                                        story.newOp(),
                                        new Actor.Owner(),
                                        deletion,
                                        100,
                                        Story.HASH,
                                        Optional.empty()));

        assertTrue(since(new ModSeq(last.value() - 1), older).isWhole());
        assertFalse(since(last, older).isWhole());
    }
}
