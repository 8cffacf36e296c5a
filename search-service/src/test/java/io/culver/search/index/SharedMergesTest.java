package io.culver.search.index;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeScheduler.MergeSource;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.FSDirectory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which threads merge while the shared merge thread is busy. */
class SharedMergesTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final int MESSAGES = 400;

    /** The number of segments, of one message each, that are merged at a time. */
    private static final int FEW = 10;

    @TempDir private Path root;
    private final SharedMerges merges = new SharedMerges();

    @Test
    @Tag("slow")
    void addingMergesAndSearchingDoesNot() throws IOException {
        var other = new BlockedMerge();
        merges.scheduler().merge(other, MergeTrigger.EXPLICIT);
        try (var directory = IndexDirectory.of(root, ANNE, IndexKeys.none());
                var index = open(directory)) {
            for (int i = 1; i <= MESSAGES; i++) {
                index.add(List.of(mail(i)));
                int made = segments(index);
                assertEquals(made, segments(index), "merged by a search");
            }
            assertTrue(segments(index) < MESSAGES / 2, "merged by adding");
        } finally {
            other.end.countDown();
            merges.close();
        }
    }

    /** As on a node with more active accounts than open indexes. */
    @Test
    @Proof
    void mergesAnIndexThatIsClosedAfterEachMessage() throws IOException {
        var other = new BlockedMerge();
        merges.scheduler().merge(other, MergeTrigger.EXPLICIT);
        try {
            for (int i = 1; i <= MESSAGES; i++) {
                try (var directory = IndexDirectory.of(root, ANNE, IndexKeys.none());
                        var index = open(directory)) {
                    index.add(List.of(mail(i)));
                    index.setIndexedSeq(new ModSeq(i));
                }
            }
            assertTrue(segments() < MESSAGES / 2, () -> "segments: " + segments());
        } finally {
            other.end.countDown();
            merges.close();
        }
    }

    @Test
    void closingCommitsMerges() throws IOException {
        try (var directory = IndexDirectory.of(root, ANNE, IndexKeys.none());
                var index = open(directory)) {
            for (int i = 1; i <= FEW; i++) {
                index.add(List.of(mail(i)));
                index.setIndexedSeq(new ModSeq(i));
                index.commit();
            }
            eventually(() -> segments(index) < FEW);
        } finally {
            merges.close();
        }
        assertTrue(segments() < FEW, () -> "segments: " + segments());
    }

    private AccountIndex open(IndexDirectory directory) throws IOException {
        return AccountIndex.open(
                directory, directory.verify(), IndexSettings.of(root), merges.scheduler());
    }

    /** The number of segments of the last commit. */
    private int segments() {
        try (var files = FSDirectory.open(root.resolve(ANNE.toString()))) {
            return SegmentInfos.readLatestCommit(files).size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Refreshes the reader as a search does, which flushes a segment, and counts the segments. */
    private static int segments(AccountIndex index) throws IOException {
        return index.read(reader -> reader.leaves().size());
    }

    private static PreparedMail mail(int id) {
        return PreparedMail.of(
                new MailText(new EmailId(id), List.of(), List.of(), List.of("number " + id)));
    }

    /** A merge of another index, which blocks the thread until it is released. */
    private static final class BlockedMerge implements MergeSource {
        private final CountDownLatch end = new CountDownLatch(1);

        @Override
        public MergePolicy.@Nullable OneMerge getNextMerge() {
            try {
                end.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return null;
        }

        @Override
        public boolean hasPendingMerges() {
            return end.getCount() > 0;
        }

        @Override
        public void onMergeFinished(MergePolicy.OneMerge merge) {}

        @Override
        public void merge(MergePolicy.OneMerge merge) {}
    }
}
