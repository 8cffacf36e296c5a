package io.culver.search;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.IndexCopy;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.copy.MemoryCopies;
import io.culver.search.ingest.MemoryFeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Indexes and copies lose swept mail, wherever they are, and only those are touched. */
class PurgesTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final SearchCriteria PLUM = new SearchCriteria.Body("plum");

    /** So many that Lucene would not merge for one deletion. */
    private static final int MESSAGES = 50;

    @TempDir private Path root;
    private final MemoryFeed feed = new MemoryFeed();
    private final MemoryCopies copies = new MemoryCopies();
    private ModSeq indexed = ModSeq.ZERO;

    @BeforeEach
    void indexAtTheFirstNode() throws IOException {
        for (int i = 0; i < MESSAGES; i++) {
            indexed = append(i == 0 ? "plum" : "quince");
        }
        try (SearchRig node = start("first")) {
            assertEquals(List.of(1L), node.find(ANNE, PLUM, indexed));
        }
    }

    private ModSeq append(String word) {
        return feed.append(ANNE, "Subject: fruit\r\n\r\n" + word);
    }

    /** Returns when the node has checked its disk. */
    private SearchRig start(String name) throws IOException {
        var node = new SearchRig(SearchRig.config(root.resolve(name)), feed, copies);
        eventually(() -> node.metric("search_purge_checks_total") == 1);
        assertEquals(0, node.metric("search_purge_failures_total"));
        return node;
    }

    private Path index(String node) {
        return root.resolve(node).resolve(ANNE.toString());
    }

    /** Counts deleted documents, too. */
    private int documents(String node) throws IOException {
        try (var files = FSDirectory.open(index(node));
                var reader = DirectoryReader.open(files)) {
            return reader.maxDoc();
        }
    }

    private void purge(SearchRig node, ModSeq lost) {
        node.purge(ANNE, false);
        eventually(() -> copies.copy(ANNE).purged().equals(lost));
    }

    @Test
    void aNodeThatWasAwayPurgesOnceAtItsStart() throws IOException {
        try (SearchRig node = start("first")) {
            assertEquals(0, node.metric("search_open_indexes"), "nothing is lost");
        }
        ModSeq lost = feed.sweep(ANNE, 1);
        start("first").close();
        assertEquals(MESSAGES - 1, documents("first"));
        assertEquals(lost, copies.copy(ANNE).purged());
        try (SearchRig node = start("first")) {
            assertEquals(0, node.metric("search_open_indexes"), "nothing more is lost");
        }
    }

    @Test
    void aCopyWithoutAnIndexIsPurgedAndNotRebuilt() throws IOException {
        try (SearchRig node = start("second");
                SearchRig standIn = start("third")) {
            purge(node, feed.sweep(ANNE, 1));
            assertEquals(0, node.metric("search_indexed_messages_total"));
            assertEquals(List.of(), standIn.findStandingIn(ANNE, PLUM, indexed));
            assertEquals(1, standIn.metric("search_copies_searched_total"));
        }
        start("first").close();
        assertTrue(Files.notExists(index("first")), "it is older than the copy");
    }

    @Test
    void aCopyThatNeverHadTheMailIsNotDownloaded() throws IOException {
        IndexCopy before = copies.copy(ANNE);
        append("sloe");
        try (SearchRig node = start("second")) {
            purge(node, feed.sweep(ANNE, MESSAGES + 1));
            assertEquals(0, node.metric("search_copies_fetched_total"));
        }
        assertEquals(before.files(), copies.copy(ANNE).files());
    }

    @Test
    void recentMailIsNotIndexedAfterItsPurge() throws IOException {
        try (SearchRig node = start("first")) {
            assertEquals(2, node.find(ANNE, PLUM, append("plum")).size());
            purge(node, feed.sweep(ANNE, MESSAGES + 1));
            assertEquals(List.of(1L), node.find(ANNE, PLUM, append("sloe")));
        }
    }

    @Test
    void sweptMailThatABackupBringsBackIsFoundAgain() throws IOException {
        feed.sweep(ANNE, 1);
        start("first").close();
        feed.lose(ANNE);
        indexAtTheFirstNode(); // the same log up to the index's last change
    }

    @Test
    void theIndexOfADeletedAccountGoesAtOnce() throws IOException {
        try (SearchRig node = start("second")) {
            assertEquals(List.of(1L), node.find(ANNE, PLUM, indexed));
            feed.delete(ANNE);
            node.purge(ANNE, true);
            eventually(() -> Files.notExists(index("second")));
        }
    }

    @Test
    void theIndexOfAnInterruptedVerificationGoesAtTheStart() throws IOException {
        Path left = Files.createDirectories(index("first/verify"));
        start("first").close();
        assertTrue(Files.notExists(left));
    }

    /** Version 0.4 records no purge, and deletes messages without merging. */
    @Test
    void anIndexOfAnEarlierVersionLosesItsDeletedText() throws IOException {
        var config = new IndexWriterConfig().setMergePolicy(NoMergePolicy.INSTANCE);
        try (var files = FSDirectory.open(index("first"));
                var writer = new IndexWriter(files, config)) {
            Map<String, String> stamp =
                    new HashMap<>(SegmentInfos.readLatestCommit(files).getUserData());
            assertEquals("0", stamp.remove("purged_seq"));
            writer.setLiveCommitData(stamp.entrySet());
            try (var reader = DirectoryReader.open(writer)) {
                writer.tryDeleteDocument(reader, 0);
            }
        }
        assertEquals(MESSAGES, documents("first"));
        feed.sweep(ANNE, 1);
        start("first").close();
        assertEquals(MESSAGES - 1, documents("first"));
    }
}
