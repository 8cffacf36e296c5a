package io.culver.storage.embedded;

import io.culver.file.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code SYNCED}, with RocksDB's number of a change that was on the disk. It shows that
 * the end of the write-ahead log is missing, which the log itself cannot. It is written after each
 * sync, but not synced itself: after a power cut it is behind, and never ahead.
 */
final class LastSync implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LastSync.class);

    private static final String FILE = "SYNCED";

    /** The number, and its complement against damage. */
    private static final int OCTETS = 2 * Long.BYTES;

    /** Null for a store that is only read. */
    private final @Nullable FileChannel file;

    private volatile long number;

    private LastSync(FileChannel file) throws IOException {
        this.file = file;
        ByteBuffer content = ByteBuffer.allocate(OCTETS);
        boolean isWhole = file.read(content, 0) == OCTETS;
        if (isWhole && content.getLong(0) == ~content.getLong(Long.BYTES)) {
            number = content.getLong(0);
        }
    }

    /** For a store that is only read. */
    LastSync() {
        file = null;
    }

    /** Opens the file of a store and locks it. Absent if the store is in use. */
    static Optional<LastSync> lock(Path directory) throws IOException {
        PrivateFiles.open(directory.resolve(FILE)).close();
        FileChannel file =
                FileChannel.open(
                        directory.resolve(FILE), StandardOpenOption.READ, StandardOpenOption.WRITE);
        boolean isLocked = false;
        try {
            isLocked = file.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            // This process has the store open.
        } finally {
            if (!isLocked) {
                file.close();
            }
        }
        return isLocked ? Optional.of(new LastSync(file)) : Optional.empty();
    }

    /** Reads the number without creating the file. */
    static long readFrom(Path directory) throws IOException {
        if (!directory.resolve(FILE).toFile().exists()) {
            return 0;
        }
        try (var last = new LastSync(FileChannel.open(directory.resolve(FILE)))) {
            return last.number();
        }
    }

    /** Zero if the file is new or damaged. */
    long number() {
        return number;
    }

    /** A failure, as on a full disk, leaves an earlier number, which is still true. */
    void advance(long later) {
        try {
            write(later);
        } catch (IOException e) {
            log.atDebug().setCause(e).log("Last sync not noted");
        }
    }

    /** Forgets the number durably, as changes up to it were lost. */
    void reset() throws IOException {
        write(0);
        Objects.requireNonNull(file).force(false);
    }

    private void write(long next) throws IOException {
        number = next;
        Objects.requireNonNull(file)
                .write(ByteBuffer.allocate(OCTETS).putLong(next).putLong(~next).flip(), 0);
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            log.atDebug().setCause(e).log("File of the last sync not closed");
        }
    }
}
