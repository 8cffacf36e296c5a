package io.culver.mailbox.domain;

import static io.culver.mailbox.domain.Story.flags;
import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.SegmentCodec;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.Flags;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Expunged messages. RFC 7162 §3.2.6; rule K11 */
class VanishedTest {
    private static final UidSet ALL = uids(1, Uid.MAX);

    private static String vanished(Story story, RecentChanges history, ModSeq since, UidSet uids) {
        return MailboxChanges.vanished(story.mailbox("a"), history, since, uids).toString();
    }

    private static void expunge(Story story, long first, long last) {
        story.grant(new Request.Expunge(story.id("a"), uids(first, last)));
    }

    private static Story fiveDeleted() {
        Story story = Story.with("a", "b");
        Flags deleted = flags("\\Deleted");
        story.append("a", deleted, deleted, deleted, deleted, deleted);
        return story;
    }

    @Test
    void reportsMessagesExpungedSince() {
        Story story = fiveDeleted();
        expunge(story, 1, 1);
        ModSeq seen = story.state().seq();
        expunge(story, 5, 5);
        story.grant(new Request.MoveMessages(story.id("a"), uids(3, 3), story.mailbox("b").name()));

        assertEquals("3,5", vanished(story, story.history(), seen, ALL));
        assertEquals("3", vanished(story, story.history(), seen, uids(1, 4)));
        assertEquals("", vanished(story, story.history(), story.state().seq(), ALL));
    }

    /** A client may know a message that arrived after the mod-sequence that it sends. */
    @Test
    void reportsMessagesAppendedAndExpungedSince() {
        Story story = fiveDeleted();
        ModSeq seen = story.state().seq();
        story.append("a", flags("\\Deleted"));
        expunge(story, 6, 6);

        assertEquals("6", vanished(story, story.history(), seen, ALL));
    }

    /** The result may be larger than necessary, never smaller. */
    @Test
    void reportsAllMissingUidsIfTheLogIsTrimmed() {
        Story story = fiveDeleted();
        expunge(story, 1, 2);
        ModSeq seen = story.state().seq();
        expunge(story, 5, 5);
        story.append("b", 3);
        RecentChanges shortened = story.history().newest(1, 0);

        assertEquals("1:2,5", vanished(story, shortened, seen, ALL));
        assertEquals("2,5", vanished(story, shortened, seen, uids(2, 9)));
    }

    /**
     * The mailbox consists of four segments (ranges of messages), each of which has lost a message
     * before.
     */
    @Test
    void reportsOnlyMissingUidsNearExpungedOnesIfTheLogIsTrimmed() {
        Story story = Story.with("a", "b");
        appendDeleted(story, 4 * MailboxLimits.SEGMENT_ROWS);
        for (long uid : List.of(10L, 1500L, 2500L, 4000L)) {
            expunge(story, uid, uid);
        }
        ModSeq seen = story.state().seq();
        expunge(story, 2600, 2600);
        assertEquals("2500,2600", vanished(story, shortHistory(story), seen, ALL));

        // The second segment has been joined to the first.
        expunge(story, 1025, 2048);
        assertEquals("10,1025:2048,2500,2600", vanished(story, shortHistory(story), seen, ALL));
    }

    /** An emptied mailbox does not record when its messages were expunged. */
    @Test
    void reportsEmptiedMailboxesIfTheLogIsTrimmed() {
        Story story = fiveDeleted();
        ModSeq seen = story.state().seq();
        expunge(story, 1, 5);
        assertEquals("1:5", vanished(story, shortHistory(story), seen, ALL));

        appendDeleted(story, 2 * MailboxLimits.SEGMENT_ROWS);
        assertEquals("1:5", vanished(story, shortHistory(story), seen, ALL));
        expunge(story, 2000, 2000);
        assertEquals("1:5,2000", vanished(story, shortHistory(story), seen, ALL));
    }

    private static RecentChanges shortHistory(Story story) {
        return RecentChanges.beginningAfter(story.state().seq());
    }

    private static void appendDeleted(Story story, int count) {
        Flags[] deleted = new Flags[count];
        Arrays.fill(deleted, flags("\\Deleted"));
        story.append("a", deleted);
    }

    /**
     * Compares the result with the whole history: the result has every expunged message and no
     * existing one, also for a mailbox that was loaded from a checkpoint.
     */
    @RepeatedTest(10)
    @Tag("slow")
    void reportsEveryExpungedAndNoExistingMessage(RepetitionInfo seed) {
        Random random = new Random(seed.getCurrentRepetition());
        Story story = Story.with("a", "b");
        SortedMap<Long, UidSet> left = new TreeMap<>();
        for (int step = 0; step < 40; step++) {
            UidSet before = story.mailbox("a").messages().uids();
            changeSomething(story, random);
            MailboxState mailbox = story.mailbox("a");
            UidSet there = mailbox.messages().uids();
            left.merge(story.state().seq().value(), before.minus(there), UidSet::union);

            ModSeq since = new ModSeq(random.nextLong(story.state().seq().value()));
            UidSet reported = MailboxChanges.vanished(mailbox, shortHistory(story), since, ALL);
            UidSet.Builder truth = UidSet.builder();
            left.tailMap(since.value() + 1).values().forEach(truth::addAll);
            assertEquals(
                    UidSet.EMPTY,
                    truth.build().minus(reported),
                    "expunged messages that are not reported");
            assertEquals(
                    UidSet.EMPTY, reported.intersect(there), "existing messages that are reported");
            assertTrue(
                    reported.last().stream().allMatch(it -> it.compareTo(mailbox.uidNext()) < 0));
            assertEquals(
                    reported,
                    MailboxChanges.vanished(stored(mailbox), shortHistory(story), since, ALL));
        }
    }

    private static void changeSomething(Story story, Random random) {
        long next = story.mailbox("a").uidNext().value();
        long one = 1 + random.nextLong(next);
        UidSet some = uids(one, one + random.nextLong(1 + random.nextLong(next)));
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> appendDeleted(story, 1 + random.nextInt(2000));
            case 3, 4 -> story.grant(new Request.Expunge(story.id("a"), some));
            case 5 -> expunge(story, one, one);
            case 6 -> {
                MailboxName target = new MailboxName(random.nextBoolean() ? "a" : "b");
                story.grant(new Request.MoveMessages(story.id("a"), some, target));
            }
            default -> expunge(story, random.nextInt(3) == 0 ? 1 : one, Uid.MAX);
        }
    }

    /** The mailbox as loaded from a checkpoint. */
    private static MailboxState stored(MailboxState mailbox) {
        ObjectId id = new ObjectId(new UUID(1, 2));
        Octets bundle = SegmentCodec.encode(mailbox.messages().segments(), id);
        return mailbox.with(Messages.of(SegmentCodec.decode(bundle, id)));
    }

    @Test
    void reportsNothingForUnchangedMailboxes() {
        Story story = fiveDeleted();
        expunge(story, 1, 2);
        ModSeq seen = story.state().seq();
        story.append("b", 3);

        assertEquals("", vanished(story, story.history().newest(1, 0), seen, ALL));
    }
}
