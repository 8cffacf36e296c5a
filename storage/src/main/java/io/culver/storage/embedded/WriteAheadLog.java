package io.culver.storage.embedded;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * One file of RocksDB's write-ahead log. RocksDB numbers all changes of rows; a record is a batch
 * that begins with the number of its first change and their count.
 *
 * @param first the number of the first readable change; zero if there is none
 * @param last the number of the last change before any unreadable record; zero if there is none
 */
record WriteAheadLog(RecordFile file, long first, long last) {
    private static final String NAME = "[0-9]+\\.log";

    private static final int PIECE = 64 << 10;

    /** The files in the directory of a database, oldest first. */
    static List<WriteAheadLog> readAll(Path files) throws IOException {
        List<WriteAheadLog> logs = new ArrayList<>();
        for (Path path : DataDirectory.numbered(files, NAME)) {
            var numbers = new Numbers();
            RecordFile file = RecordFile.read(path, numbers::add);
            logs.add(new WriteAheadLog(file, numbers.first, numbers.last));
        }
        return logs;
    }

    /**
     * Removes all that follows the change with this number, also what is unreadable. Begins with
     * the newest log, so that an interruption leaves no gap between logs.
     */
    static void cutAfter(Path files, long number) throws IOException {
        for (Path path : DataDirectory.numbered(files, NAME).reversed()) {
            RecordFile file = RecordFile.read(path, it -> beginsBy(it, number));
            if (file.readable() < file.size()) {
                try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
                    channel.truncate(file.readable());
                }
            }
        }
    }

    private static boolean beginsBy(ByteBuffer batch, long number) {
        return batch.remaining() >= RecordFile.BEGINNING && batch.getLong() <= number;
    }

    /**
     * Makes the logs durable. A sync alone would not do: after one that has failed, the system
     * takes the pages for written, and reports success. So what follows the last sync is written
     * again.
     *
     * @param synced the number of a change that is on the disk
     */
    static void rewriteAfter(Path files, long synced) throws IOException {
        for (Path path : DataDirectory.numbered(files, NAME)) {
            rewrite(path, synced);
        }
    }

    private static void rewrite(Path path, long synced) throws IOException {
        long at = RecordFile.read(path, it -> beginsBy(it, synced)).readable();
        try (FileChannel file =
                FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer piece = ByteBuffer.allocate(PIECE);
            while (file.read(piece.clear(), at) > 0) {
                at += file.write(piece.flip(), at);
            }
            file.force(true);
        }
    }

    boolean hasRecords() {
        return first > 0;
    }

    private static final class Numbers {
        private long first;
        private long last;

        /** Whether the batch is the next one. A block in the wrong place has right checksums. */
        boolean add(ByteBuffer batch) {
            if (batch.remaining() < RecordFile.BEGINNING) {
                return false;
            }
            long number = batch.getLong();
            if (first == 0) {
                first = number;
            } else if (number != last + 1) {
                return false;
            }
            last = number + batch.getInt() - 1;
            return true;
        }
    }
}
