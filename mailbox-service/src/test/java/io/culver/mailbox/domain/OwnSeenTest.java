package io.culver.mailbox.domain;

import static io.culver.mailbox.domain.Story.add;
import static io.culver.mailbox.domain.Story.flags;
import static io.culver.mailbox.domain.Story.remove;
import static io.culver.mailbox.domain.Story.replace;
import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.FlagsOf;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each user has a \Seen of their own in mailbox {@code own}, but not in {@code common}. */
class OwnSeenTest {
    private static final Actor OWNER = new Actor.Owner();
    private static final Actor FRED = new Actor.Guest(new AccountId(new UUID(1, 1)));
    private static final Actor CHRIS = new Actor.Guest(new AccountId(new UUID(1, 2)));

    private final Story story = Story.with("own", "common", "next");

    @BeforeEach
    void share() {
        for (String mailbox : List.of("own", "common", "next")) {
            story.grant(
                    new Request.SetAcl(
                            new MailboxName(mailbox),
                            new AclIdentifier.Anyone(),
                            false,
                            new RightsChange.Replace(Rights.parse("lrswite"))));
        }
        story.append("own", flags("\\Seen"), flags(), flags(), flags());
        setOwn("own", "false");
        setOwn("next", "false");
    }

    private void setOwn(String mailbox, String shared) {
        story.becomes(OWNER);
        Octets value = Octets.wrap(shared.getBytes(StandardCharsets.US_ASCII));
        story.grant(
                new Request.SetMetadata(
                        Optional.of(new MailboxName(mailbox)),
                        Map.of(AnnotationName.SHARED_SEEN, Optional.of(value))));
    }

    private void store(Actor actor, UidSet uids, io.culver.model.FlagChange change) {
        story.becomes(actor);
        story.store("own", uids, change);
    }

    private UidSet seen(Actor actor, String mailbox) {
        return story.mailbox(mailbox).as(actor).messages().seen();
    }

    private void assertSeen(String mailbox, UidSet owner, UidSet fred, UidSet chris) {
        assertEquals(
                List.of(owner, fred, chris),
                List.of(seen(OWNER, mailbox), seen(FRED, mailbox), seen(CHRIS, mailbox)));
    }

    @Test
    void beginsWithWhatAllHaveSeen() {
        assertSeen("own", uids(1, 1), uids(1, 1), uids(1, 1));
    }

    @Test
    void eachUserMarksForThemselves() {
        store(FRED, uids(2, 3), add("\\Seen"));
        store(CHRIS, uids(1, 1), remove("\\Seen"));
        store(OWNER, uids(4, 4), replace("\\Seen"));
        assertSeen("own", uids(1, 1).union(uids(4, 4)), uids(1, 3), UidSet.EMPTY);
        assertEquals(1, story.mailbox("own").as(FRED).status(new Uid(1)).unseen());
    }

    @Test
    void otherFlagsAreCommon() {
        store(FRED, uids(2, 2), replace("\\Seen", "\\Flagged"));
        assertSeen("own", uids(1, 1), uids(1, 2), uids(1, 1));
        assertEquals(flags("\\Flagged"), story.flagsOf("own", 2));
        store(CHRIS, uids(1, 2), replace("\\Answered"));
        assertSeen("own", uids(1, 1), uids(1, 2), UidSet.EMPTY);
        assertEquals(flags("\\Seen", "\\Answered"), story.flagsOf("own", 1));
    }

    /** RFC 7162 §3.1 */
    @Test
    void othersDoNotLearnOfIt() {
        ModSeq since = story.state().seq();
        store(FRED, uids(2, 2), add("\\Seen"));
        assertEquals(List.of(), news(since, CHRIS));
        assertEquals(List.of(), news(since, OWNER));
        ModSeq now = story.state().seq();
        assertEquals(List.of(new FlagsOf(uids(2, 2), flags("\\Seen"), now)), news(since, FRED));

        store(CHRIS, uids(2, 2), add("\\Flagged"));
        ModSeq next = story.state().seq();
        assertEquals(
                List.of(new FlagsOf(uids(2, 2), flags("\\Flagged"), next)), news(since, OWNER));
    }

    private List<FlagsOf> news(ModSeq since, Actor actor) {
        return assertInstanceOf(
                        MailboxDelta.Changed.class,
                        MailboxChanges.since(
                                story.state(),
                                story.history(),
                                story.id("own"),
                                since,
                                ModSeq.ZERO,
                                new Uid(1),
                                actor))
                .flags();
    }

    /** RFC 7162 §3.1.3 */
    @Test
    void usersDoNotFailEachOthersConditionalStores() {
        ModSeq since = story.state().seq();
        store(FRED, uids(2, 2), add("\\Seen"));
        assertEquals(UidSet.EMPTY, refused(CHRIS, since, add("\\Seen")));
        assertEquals(uids(2, 2), refused(FRED, since, replace("\\Seen", "\\Flagged")));
    }

    private UidSet refused(Actor actor, ModSeq since, io.culver.model.FlagChange change) {
        story.becomes(actor);
        var stored =
                story.grant(
                        new Request.StoreFlags(
                                story.id("own"), uids(2, 2), change, Optional.of(since)));
        return assertInstanceOf(Answer.Stored.class, stored).result().refused();
    }

    @Test
    void newMessagesAreSeenByTheirAuthorOnly() {
        story.becomes(FRED);
        story.append("own", flags("\\Seen", "\\Flagged"));
        assertSeen("own", uids(1, 1), uids(1, 1).union(uids(5, 5)), uids(1, 1));
        assertEquals(flags("\\Flagged"), story.flagsOf("own", 5));
        story.grant(new Request.CopyMessages(story.id("own"), uids(4, 5), new MailboxName("next")));
        assertSeen("next", UidSet.EMPTY, uids(2, 2), UidSet.EMPTY);
        story.grant(
                new Request.CopyMessages(story.id("own"), uids(4, 5), new MailboxName("common")));
        assertSeen("common", uids(2, 2), uids(2, 2), uids(2, 2));
    }

    @Test
    void movedMessagesStayAsTheyAreForEverybody() {
        store(FRED, uids(2, 2), add("\\Seen"));
        store(CHRIS, uids(4, 4), add("\\Seen"));
        story.grant(
                new Request.MoveMessages(
                        story.id("own"), uids(1, 2).union(uids(4, 4)), new MailboxName("next")));
        assertSeen("next", uids(1, 1), uids(1, 2), uids(1, 1).union(uids(3, 3)));

        story.becomes(OWNER);
        story.append("common", flags(), flags("\\Seen"));
        story.becomes(FRED);
        story.grant(
                new Request.MoveMessages(story.id("common"), uids(1, 2), new MailboxName("next")));
        assertEquals(uids(1, 1).union(uids(5, 5)), seen(OWNER, "next"));
        assertEquals(uids(1, 1).union(uids(3, 3)).union(uids(5, 5)), seen(CHRIS, "next"));
    }

    @Test
    void newMailboxesAreLikeTheOneAbove() {
        story.grant(Story.create("own/a/b"));
        story.grant(Story.create("common/a"));
        story.becomes(FRED);
        story.append("own/a/b", flags("\\Seen"), flags());
        story.append("common/a", flags("\\Seen"), flags());
        assertSeen("own/a/b", UidSet.EMPTY, uids(1, 1), UidSet.EMPTY);
        assertSeen("common/a", uids(1, 1), uids(1, 1), uids(1, 1));
        setOwn("own/a/b", "true");
        assertSeen("own/a/b", UidSet.EMPTY, UidSet.EMPTY, UidSet.EMPTY);
    }

    /** Those who had seen other messages than the owner get new flags. */
    @Test
    void endsWithWhatTheOwnerHasSeen() {
        store(FRED, uids(2, 2), add("\\Seen"));
        ModSeq since = story.state().seq();
        setOwn("own", "true");
        assertSeen("own", uids(1, 1), uids(1, 1), uids(1, 1));
        assertEquals(
                List.of(new FlagsOf(uids(2, 2), flags(), story.state().seq())), news(since, FRED));
    }
}
