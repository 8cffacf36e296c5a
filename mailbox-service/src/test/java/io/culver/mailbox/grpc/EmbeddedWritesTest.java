package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.storage.embedded.EmbeddedConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The writes that commands need of the embedded store. Each waits for the disk once. */
class EmbeddedWritesTest {
    /** RocksDB's write-ahead log consists of blocks, and each record in them has a header. */
    private static final int BLOCK = 32 * 1024;

    private static final int HEADER = 7;
    private static final int LENGTH_AT = 4;
    private static final int TYPE_AT = 6;

    /** Types of records with which a batch begins: a whole one, and the first part of one. */
    private static final List<Integer> BEGINNINGS = List.of(1, 2);

    /** Octets, metadata and the log entry are one batch with one sync. */
    @Test
    void anAppendIsOneWrite(@TempDir Path folder) throws Exception {
        try (Store store = EmbeddedStore.open(EmbeddedConfig.in(folder));
                var running = new RunningService(store)) {
            running.append("INBOX", RunningService.mail("reserves email ids"));
            int before = batches(folder);
            running.append("INBOX", RunningService.mail("one"));
            assertEquals(1, batches(folder) - before);
            running.append("INBOX", RunningService.mail("two"), RunningService.mail("three"));
            assertEquals(2, batches(folder) - before);
        }
    }

    /** The number of batches in the write-ahead log. */
    private static int batches(Path folder) throws IOException {
        int count = 0;
        try (Stream<Path> files = Files.list(folder.resolve("rocksdb"))) {
            for (Path file : files.filter(it -> it.toString().endsWith(".log")).toList()) {
                count += batches(ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return count;
    }

    private static int batches(ByteBuffer log) {
        log.order(ByteOrder.LITTLE_ENDIAN);
        int count = 0;
        int at = 0;
        while (at + HEADER <= log.limit()) {
            if (BLOCK - at % BLOCK < HEADER) {
                at += BLOCK - at % BLOCK;
                continue;
            }
            if (BEGINNINGS.contains((int) log.get(at + TYPE_AT))) {
                count++;
            }
            at += HEADER + Short.toUnsignedInt(log.getShort(at + LENGTH_AT));
        }
        return count;
    }
}
