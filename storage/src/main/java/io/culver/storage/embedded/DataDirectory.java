package io.culver.storage.embedded;

import io.culver.file.PrivateFiles;
import io.culver.model.Release;
import io.culver.storage.UnusableStoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directory of an embedded store: the file {@code FORMAT} has the version of the data,
 * {@code rocksdb/} the database. Other components may keep files beside them.
 */
final class DataDirectory {
    private static final Logger log = LoggerFactory.getLogger(DataDirectory.class);

    /** The order in which RocksDB has created files of one kind. */
    static final Comparator<Path> BY_NUMBER =
            Comparator.comparingInt((Path it) -> it.toString().length())
                    .thenComparing(Comparator.naturalOrder());

    private DataDirectory() {}

    /** Creates the directory if necessary, and checks its format. */
    static void prepare(Path directory) throws IOException {
        Path format = StoreFormat.file(directory);
        if (Files.notExists(format) && Files.notExists(database(directory))) {
            PrivateFiles.createDirectories(directory);
            StoreFormat.EARLIEST.withFormatsOf(Release.latest()).write(directory);
        }
        if (Files.exists(format) && text(format).chars().allMatch(it -> it == 0)) {
            log.atWarn()
                    .addKeyValue("file", format)
                    .log("FORMAT was empty, as after a power cut, and is written again");
            StoreFormat.EARLIEST.write(directory);
        }
        var _ = StoreFormat.read(directory);
        PrivateFiles.createDirectories(database(directory));
    }

    /** The directory of RocksDB's files. */
    static Path database(Path directory) {
        return directory.resolve("rocksdb");
    }

    /** The content of a small file, whatever its octets are. */
    static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    static List<Path> tables(Path files) throws IOException {
        return numbered(files, "[0-9]+\\.sst");
    }

    /** The files whose names match, in the order of their numbers. */
    static List<Path> numbered(Path files, String pattern) throws IOException {
        try (Stream<Path> all = Files.list(files)) {
            return all.filter(it -> String.valueOf(it.getFileName()).matches(pattern))
                    .sorted(BY_NUMBER)
                    .toList();
        }
    }

    static UnusableStoreException unusable(Path directory, IOException e) {
        return new UnusableStoreException(
                "data directory %s cannot be used: check that this user owns its files and may write there (%s)"
                        .formatted(directory, e),
                e);
    }

    static UnusableStoreException inUse(Path directory) {
        return new UnusableStoreException(
                "data directory " + directory + " is in use by another process");
    }
}
