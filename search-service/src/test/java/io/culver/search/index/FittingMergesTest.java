package io.culver.search.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.junit.jupiter.api.Test;

class FittingMergesTest {
    private static final int SEGMENTS = 40;

    @Test
    void aMergeWaitsUntilThereIsRoomForIt() throws IOException {
        var room = new AtomicLong(1_000);
        var config =
                new IndexWriterConfig()
                        .setMergePolicy(new FittingMerges(new TieredMergePolicy(), room::get))
                        .setMergeScheduler(new SerialMergeScheduler())
                        .setMaxFullFlushMergeWaitMillis(0);
        try (var files = new ByteBuffersDirectory();
                var writer = new IndexWriter(files, config)) {
            for (int i = 0; i < SEGMENTS; i++) {
                writer.addDocument(List.of(new StoredField("number", i)));
                writer.commit();
            }
            assertEquals(SEGMENTS, SegmentInfos.readLatestCommit(files).size());

            room.set(1_000_000);
            writer.maybeMerge();
            writer.commit();

            assertTrue(SegmentInfos.readLatestCommit(files).size() < SEGMENTS / 2);
        }
    }
}
