package io.culver.search;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.copy.CopySettings;
import io.culver.search.copy.MemoryCopies;
import io.culver.search.index.IndexSettings;
import io.culver.search.ingest.MemoryFeed;
import io.culver.testkit.LiveHeap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import javax.management.JMException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Heap and disk of a search node are caches: more accounts than they hold only cost time. */
@Isolated("measures the heap")
class NodeBoundsTest {
    private static final SearchCriteria GREEN = new SearchCriteria.Body("green");
    private static final DataSize HEAP = DataSize.ofMebibytes(12);

    @TempDir private Path folder;
    private final MemoryFeed feed = new MemoryFeed();
    private final MemoryCopies copies = new MemoryCopies();
    private final SplittableRandom random = new SplittableRandom(1);

    /** The recent mail of all accounts would take three times the share. */
    @Test
    @Tag("slow")
    void recentMailStaysWithinItsShareOfTheHeap() throws IOException, JMException {
        int accounts = 20;
        String large =
                "Subject: two\r\nContent-Type: text/plain; charset=utf-8\r\n\r\n"
                        + "Ελληνικά ".repeat(50_000)
                        + "green";
        SearchConfig config = SearchRig.config(folder).withCopies(CopySettings.NONE);
        try (var node = new SearchRig(withSmallHeap(config), feed, copies)) {
            List<ModSeq> heads = new ArrayList<>();
            for (int i = 0; i < accounts; i++) {
                ModSeq first = feed.append(account(i), "Subject: one\r\n\r\ngreen");
                assertEquals(List.of(1L), node.find(account(i), GREEN, first));
                heads.add(feed.append(account(i), large));
            }
            long before = LiveHeap.octets();
            for (int i = 0; i < accounts; i++) {
                assertEquals(List.of(1L, 2L), node.find(account(i), GREEN, heads.get(i)));
            }
            long grown = LiveHeap.octets() - before;
            long estimate = node.metric("search_open_indexes_heap_bytes");
            String figures = "estimated " + estimate + ", grown by " + grown;
            assertEquals(accounts, node.metric("search_indexed_messages_total"));
            assertTrue(estimate <= HEAP.octets(), figures);
            assertTrue(grown <= HEAP.octets() && grown > estimate / 3, figures);
        }
    }

    @Test
    void estimatesOpenIndexesAboveTheirHeap() throws IOException, JMException {
        SearchConfig config = SearchRig.config(folder).withCopies(CopySettings.NONE);
        List<ModSeq> heads = new ArrayList<>();
        for (int i = 0; i <= 20; i++) {
            heads.add(feed.append(account(i), "Subject: one\r\n\r\ngreen" + words(200)));
        }
        try (var node = new SearchRig(config, feed, copies)) {
            assertEquals(List.of(1L), node.find(account(0), GREEN, heads.getFirst()));
            long before = LiveHeap.octets();
            for (int i = 1; i < heads.size(); i++) {
                assertEquals(List.of(1L), node.find(account(i), GREEN, heads.get(i)));
            }
            long grown = LiveHeap.octets() - before;
            long estimate = node.metric("search_open_indexes_heap_bytes");
            assertTrue(grown <= estimate, "estimated " + estimate + ", grown by " + grown);
        }
    }

    /** Needs a small file system, which only root may mount. */
    @Test
    @Tag("slow")
    void aFullDiskEvictsTheOldestIndexes() throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=2m", "tmpfs", disk.toString()),
                "this user may not mount a tmpfs");
        try (var node = new SearchRig(SearchRig.config(disk), feed, copies)) {
            List<ModSeq> heads = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                AccountId account = account(i);
                heads.add(feed.append(account, "Subject: one\r\n\r\ngreen" + words(3_000)));
                assertEquals(List.of(1L), node.find(account, GREEN, heads.getLast()));
                eventually(() -> copies.find(account).copy().isPresent());
            }
            long all = heads.size() * copies.copy(account(0)).octets();
            assertTrue(all > Files.getFileStore(disk).getTotalSpace(), all + " octets fit");
            assertFalse(Files.exists(disk.resolve(account(0).toString())));
            assertTrue(Files.exists(disk.resolve(account(38).toString())));

            for (int i = 0; i < heads.size(); i++) {
                assertEquals(List.of(1L), node.find(account(i), GREEN, heads.get(i)));
            }
            assertEquals(heads.size(), node.metric("search_indexed_messages_total"));
            assertTrue(node.metric("search_evicted_indexes_total") > 0);
            assertEquals(0, node.metric("search_copies_discarded_total"));
        } finally {
            run("umount", "-l", disk.toString());
        }
    }

    private static AccountId account(int number) {
        return new AccountId(new UUID(0, number + 1L));
    }

    private String words(int count) {
        var text = new StringBuilder();
        random.longs(count, 0, 1L << 45)
                .forEach(it -> text.append(' ').append(Long.toString(it, 36)));
        return text.toString();
    }

    private static boolean run(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start().waitFor() == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }

    private static SearchConfig withSmallHeap(SearchConfig it) {
        IndexSettings own = it.indexes();
        var indexes =
                new IndexSettings(
                        own.root(),
                        own.openMax(),
                        own.idleAfter(),
                        own.commitEvery(),
                        own.ramBuffer(),
                        HEAP,
                        own.evicts());
        return new SearchConfig(
                indexes,
                it.threads(),
                it.attachments(),
                it.workers(),
                it.isEager(),
                it.copies(),
                it.name(),
                it.renewalRate());
    }
}
