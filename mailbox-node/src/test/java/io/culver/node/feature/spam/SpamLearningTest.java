package io.culver.node.feature.spam;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.EmailId;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.model.SpecialUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What teaches the filter, and that it arrives in order. */
class SpamLearningTest {
    private final JunkRig rig = new JunkRig(MemoryStore.open());
    private final RecordingFilter filter = rig.filter;

    @AfterEach
    void stop() {
        rig.close();
    }

    private void assertLessons(String... expected) {
        eventually(rig::hasNoPosition);
        assertEquals(List.of(expected), filter.lessons());
    }

    @ParameterizedTest
    @CsvSource({
        "INBOX, Junk, spam one",
        "Trash, Junk, spam one",
        "INBOX, Junk/Old, spam one",
        "Junk, INBOX, ham one",
        "Junk/Old, Archive, ham one",
        "Junk, Trash, ''",
        "Junk, Trash/Old, ''",
        "Junk, Junk, ''",
        "Junk, Junk/Old, ''",
        "INBOX, Trash, ''",
        "Trash, INBOX, ''"
    })
    void aMoveTeaches(String from, String to, String lesson) {
        JunkRig.Node node = rig.node();
        node.create("Junk/Old");
        node.create("Trash/Old");
        node.append(from, "one");

        node.move(from, to);

        assertLessons(lesson.isEmpty() ? new String[0] : new String[] {lesson});
    }

    @Test
    void aCopyTeachesOnceThoughAllIsExpungedBeforeItIsSent() {
        JunkRig.Node first = rig.unstartedNode();
        first.append("INBOX", "one");
        first.copy("INBOX", "Junk");
        first.expunge("INBOX");
        first.expunge("Junk");
        first.execute(new Request.DeleteMailbox(new MailboxName("Junk")));

        rig.node();

        assertLessons("spam one");
    }

    @Test
    void junkIsTheMailboxThatHadTheUseAtThatTime() {
        JunkRig.Node first = rig.unstartedNode();
        first.create("First");
        first.create("Second");
        first.setUse("First", SpecialUse.JUNK);
        first.append("INBOX", "one");
        first.copy("INBOX", "First");
        first.copy("INBOX", "Second");
        first.setUse("Second", SpecialUse.JUNK);
        first.move("First", "Archive");
        first.move("Second", "Archive");

        rig.node();

        assertLessons("spam one", "ham one");
    }

    @Test
    void copiesOfOperatorsAndScriptsTeachNothingAlsoBetweenLessons() {
        JunkRig.Node first = rig.unstartedNode();
        first.append("INBOX", "one");
        CallOrigin.of(new Origin.Operator()).run(() -> first.copy("INBOX", "Junk"));
        assertTrue(rig.hasNoPosition());
        first.copy("Junk", "Archive");
        for (int i = 0; i < 2; i++) { // the second entry only refers to the origin of the first
            CallOrigin.of(new Origin.Operator()).run(() -> first.copy("INBOX", "Junk"));
            CallOrigin.of(new Origin.Filter("s")).run(() -> first.copy("INBOX", "Junk"));
        }

        rig.node();

        assertLessons("ham one");
    }

    @Test
    void aLargeMoveIsSentOnceAndInOrderThoughTheFilterFails() {
        String[] subjects =
                IntStream.range(0, 2 * SpamLimits.LESSONS_IN_A_TURN + 50)
                        .mapToObj(it -> "m" + it)
                        .toArray(String[]::new);
        var calls = new AtomicInteger();
        filter.gate =
                lesson ->
                        (calls.incrementAndGet() % 130 == 0
                                        ? RecordingFilter.AWAY
                                        : RecordingFilter.OPEN)
                                .pass(lesson);
        JunkRig.Node node = rig.node();
        node.append("INBOX", subjects);

        node.move("INBOX", "Junk");
        node.move("Junk", "INBOX");

        assertLessons(
                Stream.of("spam ", "ham ")
                        .flatMap(verdict -> Stream.of(subjects).map(verdict::concat))
                        .toArray(String[]::new));
        assertEquals(
                subjects.length,
                node.count("culver_spam_lessons_total", "verdict", "ham", "outcome", "learned"));
        assertEquals(3, node.count("culver_spam_failures_total"));
    }

    @Test
    void aMessageOfSeveralPartsArrivesWhole() {
        var text = new StringBuilder("large\r\n");
        for (int i = 0; text.length() < 2 * SpamLimits.READ_OCTETS; i++) {
            text.append("\r\nline ").append(i);
        }
        JunkRig.Node node = rig.node();
        node.append("INBOX", text.toString());

        node.move("INBOX", "Junk");

        assertLessons("spam large");
        assertTrue(filter.lastMessage.equals("Subject: " + text + "\r\n\r\nText\r\n"));
    }

    @Test
    void lessonsAreReadFromArchivesOnceTheLogIsTrimmed() {
        JunkRig.Node first = rig.unstartedNode();
        first.append("INBOX", "one");
        List<String> expected = new ArrayList<>();
        IntStream.range(0, 100).forEach(it -> first.create("before" + it));
        for (int i = 0; i < 100; i++) {
            first.move("INBOX", "Junk");
            first.move("Junk", "INBOX");
            expected.addAll(List.of("spam one", "ham one"));
            rig.clock.advance(Duration.ofHours(1));
        }
        first.owners.close();
        assertTrue(rig.store.accountLog().head(rig.account).orElseThrow().floor().value() > 200);

        JunkRig.Node second = rig.node();

        assertLessons(expected.toArray(String[]::new));
        assertEquals(0, second.count("culver_spam_gaps_total"));
    }

    @Test
    void lessonsBeyondTheRetentionAreReportedAsLost() {
        JunkRig.Node first = rig.unstartedNode();
        first.append("INBOX", "old");
        first.move("INBOX", "Junk");
        first.expunge("Junk");
        rig.clock.advance(Duration.ofDays(15));
        assertTrue(first.owners.retention().sweep(rig.account));
        first.append("INBOX", "new");
        first.move("INBOX", "Junk");

        JunkRig.Node second = rig.node();

        assertLessons("spam new");
        eventually(() -> second.count("culver_spam_gaps_total") == 1);
    }

    @Test
    void aMessageThatIsGoneIsSkipped() {
        JunkRig.Node first = rig.unstartedNode();
        first.append("INBOX", "gone", "kept");
        EmailId gone = first.mailbox("INBOX").messages().segments().getFirst().email(0);
        first.move("INBOX", "Junk");
        new DeleteContents(rig.store.messages(), rig.store.blobs())
                .delete(rig.account, List.of(gone));

        JunkRig.Node second = rig.node();

        assertLessons("spam kept");
        assertEquals(1, second.count("culver_spam_lessons_total", "outcome", "unreadable"));
    }

    @Test
    void aDeletedAccountTeachesNothing() {
        JunkRig.Node first = rig.unstartedNode();
        first.append("INBOX", "one");
        first.move("INBOX", "Junk");
        first.owners.statuses().close(rig.account);

        rig.node();

        assertLessons();
    }

    @Test
    void nothingIsSkippedHoweverLongTheFilterIsAway() {
        filter.gate = RecordingFilter.AWAY;
        JunkRig.Node node = rig.node();
        node.append("INBOX", "one", "two");
        node.move("INBOX", "Junk");
        eventually(() -> node.count("culver_spam_failures_total") > 1);
        rig.clock.advance(Duration.ofDays(3));
        eventually(() -> node.count("culver_spam_failures_total") > 10 * SpamLimits.STRIKES);
        assertEquals(1, node.meters.get("culver_spam_filter_away").gauge().value());
        assertEquals(1, node.meters.get("culver_spam_waiting_accounts").gauge().value());

        filter.gate = RecordingFilter.OPEN;

        eventually(rig::hasNoPosition);
        List<String> lessons = filter.lessons(); // the second may also have been tried first
        assertEquals(
                List.of("spam one", "spam two"),
                lessons.subList(lessons.size() - 2, lessons.size()));
        assertEquals(0, node.meters.get("culver_spam_filter_away").gauge().value());
    }

    @Test
    void aMessageAtWhichOnlyItFailsIsSkippedAfterAnHour() {
        filter.gate =
                lesson ->
                        (lesson.endsWith("poison") ? RecordingFilter.AWAY : RecordingFilter.OPEN)
                                .pass(lesson);
        JunkRig.Node node = rig.node();
        node.append("INBOX", "poison", "two");
        node.move("INBOX", "Junk");
        eventually(() -> node.count("culver_spam_failures_total") > 3 * SpamLimits.STRIKES);
        assertEquals(List.of(), filter.lessons());

        rig.clock.advance(SpamLimits.SUSPECTED_AFTER.plusSeconds(1));

        eventually(rig::hasNoPosition);
        assertEquals(Set.of("spam two"), Set.copyOf(filter.lessons()));
        assertEquals(1, node.count("culver_spam_lessons_total", "outcome", "skipped"));
    }
}
