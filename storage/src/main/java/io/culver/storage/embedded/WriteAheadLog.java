package io.culver.storage.embedded;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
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
    /** The files in the directory of a database, oldest first. */
    static List<WriteAheadLog> readAll(Path files) throws IOException {
        List<WriteAheadLog> logs = new ArrayList<>();
        for (Path path : DataDirectory.numbered(files, "[0-9]+\\.log")) {
            var numbers = new Numbers();
            RecordFile file = RecordFile.read(path, numbers::add);
            logs.add(new WriteAheadLog(file, numbers.first, numbers.last));
        }
        return logs;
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
