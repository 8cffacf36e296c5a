package io.culver.storage.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDBException;

/**
 * The tables and blob files of an open database. A compaction may delete any of them at any time.
 */
record LiveFiles(Rocks rocks, Path directory, DamagedFiles damaged) {
    List<Path> all() throws RocksDBException {
        return rocks.db().getLiveFiles(false).files.stream()
                .filter(it -> it.endsWith(".sst") || it.endsWith(".blob"))
                .map(this::path)
                .toList();
    }

    List<Path> of(List<ColumnFamily> families) throws RocksDBException, IOException {
        if (families.size() == ColumnFamily.values().length) {
            return all(); // also a blob file whose damaged header names no family
        }
        List<Path> found = new ArrayList<>();
        for (ColumnFamily family : families) {
            tables(family).forEach(it -> found.add(path(it.fileName())));
            found.addAll(blobs(family));
        }
        return found;
    }

    private Stream<LiveFileMetaData> tables(ColumnFamily family) {
        return rocks.db().getLiveFilesMetaData().stream()
                .filter(it -> Arrays.equals(it.columnFamilyName(), family.storedName()));
    }

    /**
     * Whether no table has a dead row. RocksDB sets the numbers of rows to zero when no older ones
     * are left.
     */
    boolean areCompact(ColumnFamily family) {
        return tables(family).allMatch(it -> it.largestSeqno() == 0 && it.numDeletions() == 0);
    }

    /** The blob files of a family, oldest first. */
    List<Path> blobs(ColumnFamily family) throws RocksDBException, IOException {
        List<Path> blobs = new ArrayList<>();
        for (String name : rocks.db().getLiveFiles(false).files) {
            try {
                if (name.endsWith(".blob") && BlobFile.isOf(family, path(name))) {
                    blobs.add(path(name));
                }
            } catch (NoSuchFileException _) {
                // A compaction has replaced it.
            }
        }
        blobs.sort(DataDirectory.BY_NUMBER);
        return blobs;
    }

    private Path path(String afterSlash) {
        return directory.resolve(afterSlash.substring(1));
    }

    /** Reads the whole file. */
    boolean isSound(Path file) {
        return damaged.isSound(String.valueOf(file.getFileName()));
    }

    static long size(List<Path> files) {
        return files.stream().mapToLong(it -> it.toFile().length()).sum();
    }

    /** Whether a backup has a link to the file, so that deleting it frees nothing. */
    static boolean isShared(Path file) {
        try {
            return Files.getAttribute(file, "unix:nlink") instanceof Integer links && links > 1;
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }
}
