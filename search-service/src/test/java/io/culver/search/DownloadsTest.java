package io.culver.search;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.copy.MemoryCopies;
import io.culver.search.ingest.MemoryFeed;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node downloads an index only for a search of an account that stays with it. */
class DownloadsTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final AccountId BOB = new AccountId(new UUID(0, 2));
    private static final AccountId CAROL = new AccountId(new UUID(0, 3));
    private static final SearchCriteria GREEN = new SearchCriteria.Body("reen te");
    private static final String FETCHED = "search_copies_fetched_total";
    private static final String SEARCHED = "search_copies_searched_total";
    private static final String INDEXED = "search_indexed_messages_total";

    @TempDir private Path folder;
    private final MemoryFeed feed = new MemoryFeed();
    private final MemoryCopies copies = new MemoryCopies();
    private ModSeq head = ModSeq.ZERO;

    @Test
    void deliveriesDownloadNothing() throws IOException {
        append("green tea");
        copy();
        try (var node = start("next")) {
            append("green tea");
            feed.append(BOB, "Subject: no copy\r\n\r\n");
            feed.append(CAROL, "Subject: at another node soon\r\n\r\n");
            for (int i = 0; i < SearchLimits.NOTICES_MAX; i++) {
                node.advance(ANNE, false);
                node.advance(CAROL, true);
            }
            node.advance(BOB, false); // indexed after a delay, which the others have not
            eventually(() -> copies.find(BOB).copy().isPresent());
            assertEquals(0, node.metric(FETCHED));
            assertEquals(1, node.metric(INDEXED));

            assertEquals(List.of(1L, 2L), node.find(ANNE, GREEN, head));
            assertEquals(1, node.metric(FETCHED));
        }
    }

    @Test
    void aNodeThatStandsInSearchesTheCopyAndWhatItLacks() throws IOException {
        append("green tea");
        append("black coffees");
        copy();
        append("more green tea");
        append("white coffee");
        var coffee = new SearchCriteria.Fuzzy(new SearchCriteria.Body("coffee"));
        try (var node = start("next")) {
            assertEquals(List.of(1L, 3L), node.findStandingIn(ANNE, GREEN, head));
            assertEquals(List.of(2L, 4L), node.findStandingIn(ANNE, coffee, head));
            feed.trim(ANNE);
            assertEquals(List.of(1L, 3L), node.findStandingIn(ANNE, GREEN, head));
            assertEquals(3, node.metric(SEARCHED));
            assertEquals(0, node.metric(FETCHED));
            assertFalse(Files.exists(folder.resolve("next").resolve(ANNE.toString())));
        }
    }

    @Test
    @Tag("slow")
    void readsOnlyAPartOfALargeCopy() throws IOException {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 200; i++) {
            var text = new StringBuilder(i == 150 ? "green tea" : "");
            random.ints(1_500, 0, 5_000).forEach(word -> text.append(" w").append(word));
            append(text.toString());
        }
        copy();
        try (var node = start("next")) {
            assertEquals(List.of(151L), node.findStandingIn(ANNE, GREEN, head));
            var subject = new SearchCriteria.Header("subject", "drink");
            long before = node.metric("search_copies_read_bytes_total");
            assertEquals(200, node.findStandingIn(ANNE, subject, head).size());
            long read = node.metric("search_copies_read_bytes_total") - before;
            long all = copies.copy(ANNE).octets();
            assertTrue(read > 0 && read < all / 2, read + " of " + all);
        }
    }

    @Test
    void usesItsOwnIndexIfItHasOne() throws IOException {
        append("green tea");
        copy();
        try (var node = start("first")) {
            assertEquals(List.of(1L), node.findStandingIn(ANNE, GREEN, head));
            assertEquals(0, node.metric("search_copies_read_bytes_total"));
        }
    }

    @Test
    void downloadsACopyThatLacksTooMuch() throws IOException {
        append("green tea");
        copy();
        for (int i = 0; i <= SearchLimits.RECENT_MESSAGES; i++) {
            append("water");
        }
        try (var node = start("next")) {
            assertEquals(List.of(1L), node.findStandingIn(ANNE, GREEN, head));
            assertEquals(1, node.metric(FETCHED));
        }
    }

    @Test
    void doesNotTrustTheCopyOfAnotherHistoryOrAccount() throws IOException {
        append("green tea");
        copy();
        copies.set(BOB, copies.copy(ANNE));
        ModSeq bobs = feed.append(BOB, "Subject: drink\r\n\r\nwater");
        feed.lose(ANNE);
        append("water");
        try (var node = start("next")) {
            assertEquals(List.of(), node.findStandingIn(BOB, GREEN, bobs));
            assertEquals(List.of(), node.findStandingIn(ANNE, GREEN, head));
            assertEquals(0, node.metric(SEARCHED));
        }
    }

    @Test
    void rebuildsIfTheCopyLostItsFiles() throws IOException {
        append("green tea");
        copy();
        copies.copy(ANNE).files().forEach(copies::lose);
        try (var node = start("next")) {
            assertEquals(List.of(1L), node.findStandingIn(ANNE, GREEN, head));
            assertEquals(1, node.metric(INDEXED));
        }
    }

    private void append(String text) {
        head = feed.append(ANNE, "Subject: drink\r\n\r\n" + text);
    }

    private void copy() throws IOException {
        try (var node = start("first")) {
            assertFalse(node.find(ANNE, GREEN, head).isEmpty());
            eventually(() -> copies.find(ANNE).copy().isPresent());
        }
    }

    private SearchRig start(String disk) throws IOException {
        return new SearchRig(SearchRig.config(folder.resolve(disk)), feed, copies);
    }
}
