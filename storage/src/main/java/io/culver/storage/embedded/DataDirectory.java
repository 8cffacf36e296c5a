package io.culver.storage.embedded;

import io.culver.file.PrivateFiles;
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

    /** Increased when older versions could not read the data. */
    private static final int FORMAT = 3;

    /**
     * The format before small messages were in the order of their email ids. It is still written.
     */
    private static final int EARLIEST = 2;

    /** Added to either format while some mail may be in a bucket only. */
    private static final int WITH_BUCKET = 2;

    /** Added to any of these once the store has a standby, or is one. */
    private static final int AS_SITE = 4;

    /** Added to any of these once an account has been under legal hold. */
    private static final int WITH_HOLDS = 8;

    /** Added to any of these once the store is encrypted. */
    private static final int ENCRYPTED = 16;

    /** Added to any of these once chunks may have decoded base64. */
    private static final int DECODES_BASE64 = 32;

    private static final int HIGHEST =
            FORMAT + WITH_BUCKET + AS_SITE + WITH_HOLDS + ENCRYPTED + DECODES_BASE64;

    private static final String PREFIX = "culver-store ";

    /** The last format whose file was not synced, so that a power cut could leave it empty. */
    private static final String UNSYNCED = PREFIX + EARLIEST;

    /** The order in which RocksDB has created files of one kind. */
    static final Comparator<Path> BY_NUMBER =
            Comparator.comparingInt((Path it) -> it.toString().length())
                    .thenComparing(Comparator.naturalOrder());

    private DataDirectory() {}

    /**
     * Creates the directory if necessary. Checks its format, and returns whether it is the latest.
     */
    static boolean prepare(Path directory) throws IOException {
        Path format = directory.resolve("FORMAT");
        if (Files.notExists(format) && Files.notExists(database(directory))) {
            create(directory, true, false);
            markBase64(directory);
        }
        if (Files.exists(format) && text(format).chars().allMatch(it -> it == 0)) {
            log.atWarn()
                    .addKeyValue("file", format)
                    .log("FORMAT was empty, as after a power cut, and is written again");
            PrivateFiles.write(format, UNSYNCED + "\n");
        }
        int found = check(format, Files.notExists(format) ? "" : text(format).strip());
        PrivateFiles.createDirectories(database(directory));
        return (found - EARLIEST) % WITH_BUCKET != 0;
    }

    static boolean needsBucket(Path directory) throws IOException {
        return ((number(directory) - EARLIEST) & WITH_BUCKET) != 0;
    }

    static boolean isSite(Path directory) throws IOException {
        return has(directory, AS_SITE);
    }

    static void markAsSite(Path directory) throws IOException {
        add(directory, AS_SITE);
    }

    static boolean hasHolds(Path directory) throws IOException {
        return has(directory, WITH_HOLDS);
    }

    static void markHolds(Path directory) throws IOException {
        add(directory, WITH_HOLDS);
    }

    static boolean isEncrypted(Path directory) throws IOException {
        return has(directory, ENCRYPTED);
    }

    static void markEncrypted(Path directory) throws IOException {
        add(directory, ENCRYPTED);
    }

    static boolean decodesBase64(Path directory) throws IOException {
        return has(directory, DECODES_BASE64);
    }

    static void markBase64(Path directory) throws IOException {
        add(directory, DECODES_BASE64);
    }

    private static boolean has(Path directory, int mark) throws IOException {
        return Files.exists(directory.resolve("FORMAT"))
                && ((number(directory) - EARLIEST) & mark) != 0;
    }

    private static void add(Path directory, int mark) throws IOException {
        if (!has(directory, mark)) {
            PrivateFiles.write(
                    directory.resolve("FORMAT"), PREFIX + (number(directory) + mark) + "\n");
        }
    }

    private static int number(Path directory) throws IOException {
        Path format = directory.resolve("FORMAT");
        return check(format, text(format).strip());
    }

    /** Creates a directory without a database, or replaces its format. */
    static void create(Path directory, boolean isLatest, boolean needsBucket) throws IOException {
        PrivateFiles.createDirectories(directory);
        int format =
                (isLatest ? FORMAT : EARLIEST)
                        + (needsBucket ? WITH_BUCKET : 0)
                        + (isSite(directory) ? AS_SITE : 0)
                        + (hasHolds(directory) ? WITH_HOLDS : 0)
                        + (isEncrypted(directory) ? ENCRYPTED : 0)
                        + (decodesBase64(directory) ? DECODES_BASE64 : 0);
        PrivateFiles.write(directory.resolve("FORMAT"), PREFIX + format + "\n");
    }

    /** Gives a store the latest format. No row changes, as those of all formats are read. */
    static void upgrade(Path directory) throws IOException {
        create(directory, true, needsBucket(directory));
        log.atInfo()
                .addKeyValue("format", FORMAT)
                .log("Store has a new format, which earlier versions refuse");
    }

    /** The directory of RocksDB's files. */
    static Path database(Path directory) {
        return directory.resolve("rocksdb");
    }

    private static int check(Path file, String format) {
        int found =
                format.matches(PREFIX + "[0-9]{1,9}")
                        ? Integer.parseInt(format.substring(PREFIX.length()))
                        : 0;
        if (found > HIGHEST) {
            throw new UnusableStoreException(
                    "data directory %s was written by a newer Culver (format %s, this one reads %s): run that version; if there was none, %s is damaged"
                            .formatted(file.getParent(), found, HIGHEST, file));
        }
        if (found < EARLIEST) {
            throw new UnusableStoreException(
                    "%s is missing, damaged or not Culver's: if this is your store, its mail is untouched; write the line '%s' into that file"
                            .formatted(file, PREFIX + FORMAT));
        }
        return found;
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
