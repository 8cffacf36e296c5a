package io.culver.search.copy;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.ingest.MemoryFeed;
import io.culver.search.limits.SearchLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An older backup of the mail was restored, and the account has grown since. An index of the lost
 * history is never searched, even if the new one is longer.
 */
class OtherHistoryTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final SearchCriteria LOST = new SearchCriteria.Body("lost");
    private static final SearchCriteria NEW = new SearchCriteria.Body("new");

    @TempDir private Path folder;
    private final MemoryFeed feed = new MemoryFeed();
    private final MemoryCopies copies = new MemoryCopies();

    @Test
    void anIndexOnTheDiskIsRebuilt() {
        indexLostMail("here");
        ModSeq seq = restoreAndAppend(15);
        assertFindsOnlyNewMail("here", seq, 15);
    }

    @Test
    void aCopyIsDropped() {
        indexLostMail("here");
        ModSeq seq = restoreAndAppend(15);
        assertFindsOnlyNewMail("another", seq, 15);
    }

    @Test
    void anIndexThatIsAheadIsNotSearched() {
        indexLostMail("here");
        ModSeq seq = restoreAndAppend(2);
        assertFindsOnlyNewMail("here", seq, 2);
    }

    /** The index has messages after its last complete change, and their email ids are reused. */
    @Test
    void messagesOfAnInterruptedRunAreNotFound() throws Exception {
        ModSeq seq = append(15, "kept");
        try (SearchNode node = node("here")) {
            assertEquals(List.of(), node.find(ANNE, LOST, seq));
        }
        ModSeq end = append(SearchLimits.BATCH_MESSAGES + 1, "lost");
        feed.setStuckAfter(feed.octetsRead() + 1);
        Thread search;
        try (SearchNode node = node("here")) {
            search =
                    Thread.startVirtualThread(() ->
                            assertThrows(MailException.class, () -> node.find(ANNE, LOST, end)));
            eventually(feed::isStuck); // after the first batch
        }
        search.join();
        feed.setStuck(false);

        assertFindsOnlyNewMail("here", restoreAndAppend(2), 2);
    }

    @Test
    void anIndexOfAnOlderVersionIsKept() {
        feed.setWithoutHashes(true);
        indexLostMail("here");
        feed.setWithoutHashes(false);
        int read = feed.octetsRead();
        try (SearchNode node = node("here")) {
            assertEquals(numbers(16, 20), node.find(ANNE, LOST, new ModSeq(20)));
        }
        assertEquals(read, feed.octetsRead());

        assertFindsOnlyNewMail("here", restoreAndAppend(15), 15);
    }

    /** Indexes an account of 20 messages, of which the last five will be lost. */
    private void indexLostMail(String directory) {
        append(15, "kept");
        ModSeq seq = append(5, "lost");
        try (SearchNode node = node(directory)) {
            assertEquals(numbers(16, 20), node.find(ANNE, LOST, seq));
        }
    }

    private ModSeq restoreAndAppend(int count) {
        feed.restore(ANNE, new ModSeq(15));
        return append(count, "new");
    }

    private void assertFindsOnlyNewMail(String directory, ModSeq seq, int count) {
        try (SearchNode node = node(directory)) {
            assertEquals(numbers(16, 15 + count), node.find(ANNE, NEW, seq));
            assertEquals(List.of(), node.find(ANNE, LOST, seq));
        }
    }

    @CanIgnoreReturnValue
    private ModSeq append(int count, String text) {
        ModSeq seq = ModSeq.ZERO;
        for (int i = 0; i < count; i++) {
            seq = feed.append(ANNE, "Subject: mail\r\n\r\n" + text);
        }
        return seq;
    }

    private static List<Long> numbers(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    private SearchNode node(String directory) {
        return new SearchNode(folder.resolve(directory), feed, copies);
    }
}
