package io.culver.storage.embedded;

import io.culver.file.PrivateFiles;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.StoreNotes;
import io.culver.storage.UnusableStoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Verifies a backup of an embedded store by reading all its files, one at a time. Changes nothing,
 * and needs no key.
 *
 * <p>RocksDB's checksums do not show that a log is missing or has lost whole records. So the file
 * {@link Recovery#BACKUP} has a line with a checksum for each file that the manifest does not list.
 * Earlier releases left it empty, and ignore its content.
 */
public final class BackupCheck {
    private static final String VALUES = "[0-9]+\\.(sst|blob)";
    private static final String RECORDS = "CURRENT|MANIFEST-[0-9]+|[0-9]+\\.log";
    private static final Pattern LINE =
            Pattern.compile("[0-9a-f]+ (FORMAT|PARENT|BACKUPS|rocksdb/(" + RECORDS + "))");

    /** Damaged files that a failure names: its text must fit into a header of gRPC. */
    private static final int NAMED = 10;

    /** RocksDB's least number. */
    private static final int OPEN_FILES = 20;

    private final Path directory;
    private final Path files;

    public BackupCheck(Path directory) {
        this.directory = directory.toAbsolutePath();
        this.files = DataDirectory.database(this.directory);
    }

    /** Whether the directory has any part of an embedded store. */
    public boolean isEmbedded() {
        return Files.exists(files) || Files.exists(StoreFormat.file(directory)) || isMarked();
    }

    /** Whether a Culver that starts on it knows it as a backup. */
    public boolean isMarked() {
        return Files.exists(directory.resolve(Recovery.BACKUP));
    }

    /**
     * Fails with {@code CORRUPTION} unless the backup is whole, and names the files that are not.
     *
     * @throws UnusableStoreException if it is of a later release
     */
    public void run() throws IOException {
        if (Files.notExists(StoreFormat.file(directory))) {
            throw refusal(StoreFormat.file(directory) + " is missing: the backup is unfinished");
        }
        requireListed(directory);
        var _ = StoreFormat.read(directory);
        List<Path> damaged = damagedValues(DamagedFiles::isSound);
        if (!damaged.isEmpty()) {
            throw refusal(damaged(damaged));
        }
        requireComplete();
    }

    /** The same for manifest and logs alone, which takes no time in a large store. */
    void requireRecords() throws IOException {
        requireListed(files);
        requireComplete();
    }

    /** Whether a Culver has opened it. */
    boolean hasRun() {
        return Files.exists(files.resolve("LOCK"));
    }

    /** The tables and blob files that fail a test. */
    List<Path> damagedValues(Predicate<Path> isSound) throws IOException {
        return DataDirectory.numbered(files, VALUES).stream().filter(isSound.negate()).toList();
    }

    static String damaged(List<Path> files) {
        return "damaged or unreadable: "
                + files.stream().limit(NAMED).map(Path::toString).collect(Collectors.joining(", "))
                + (files.size() > NAMED ? ", and %s more".formatted(files.size() - NAMED) : "");
    }

    /**
     * Fails with {@code CORRUPTION} unless manifest and logs are sound, and fit the other files.
     */
    void requireComplete() throws IOException {
        Inspection found;
        try {
            found = Inspection.of(files, LastSync.readFrom(directory));
        } catch (UnusableStoreException e) {
            // What follows is advice for a store that does not start.
            throw refusal(String.valueOf(e.getMessage()).replaceFirst("; mail of any.*", ""));
        }
        if (found.loss().isPresent()) {
            throw refusal(found.loss().get().damage());
        }
        Path current = files.resolve("CURRENT");
        if (Files.notExists(current)) {
            throw refusal(current + " is missing");
        }
        Path manifest = files.resolve(DataDirectory.text(current).strip());
        Set<Path> needed = needed();
        for (Path file : needed) {
            if (Files.notExists(file)) {
                throw refusal(file + " is missing");
            }
        }
        // Only a store that has run can have the remains of a crash.
        if (!hasRun()
                && (found.torn().stream().anyMatch(it -> it.path().equals(manifest))
                        || !needed.containsAll(DataDirectory.tables(files)))) {
            throw refusal("the end of " + manifest + " is missing");
        }
    }

    /**
     * The tables and blob files that the manifest lists. Leaves the logs unread, to save memory.
     */
    private Set<Path> needed() {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (var options = new DBOptions();
                var family = new ColumnFamilyOptions()) {
            options.setWalDir(directory.toString()).setMaxOpenFiles(OPEN_FILES);
            List<ColumnFamilyDescriptor> families =
                    Stream.of(ColumnFamily.values())
                            .map(it -> new ColumnFamilyDescriptor(it.storedName(), family))
                            .toList();
            try (var rocks = RocksDB.openReadOnly(options, files.toString(), families, handles)) {
                handles.forEach(ColumnFamilyHandle::close);
                return rocks.getLiveFiles(false).files.stream()
                        .map(it -> it.substring(1))
                        .filter(it -> it.matches(VALUES))
                        .map(files::resolve)
                        .collect(Collectors.toSet());
            }
        } catch (RocksDBException e) {
            throw refusal("%s cannot be opened: %s".formatted(files, e.getMessage()));
        }
    }

    /** Marks a verified copy as a backup. */
    void mark() throws IOException {
        var lines = new StringBuilder();
        for (Path file : DataDirectory.numbered(files, RECORDS)) {
            lines.append(line(file)).append('\n');
        }
        lines.append(line(StoreFormat.file(directory))).append('\n');
        for (StoreNotes.Note note : List.of(StoreNotes.Note.PARENT, StoreNotes.Note.BACKUPS)) {
            Path file = new NoteFiles(directory).file(note);
            if (Files.exists(file)) {
                lines.append(line(file)).append('\n');
            }
        }
        PrivateFiles.write(directory.resolve(Recovery.BACKUP), lines.toString());
    }

    private void requireListed(Path below) throws IOException {
        Path list = directory.resolve(Recovery.BACKUP);
        for (String line : (isMarked() ? DataDirectory.text(list) : "").lines().toList()) {
            if (!LINE.matcher(line).matches()) {
                throw refusal(damaged(List.of(list)));
            }
            Path file = directory.resolve(line.substring(line.indexOf(' ') + 1));
            if (!file.startsWith(below)) {
                continue;
            }
            if (Files.notExists(file)) {
                throw refusal(file + " is missing");
            }
            if (!line.equals(line(file))) {
                throw refusal(damaged(List.of(file)));
            }
        }
    }

    private String line(Path file) throws IOException {
        try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            in.transferTo(OutputStream.nullOutputStream());
            return Long.toHexString(in.getChecksum().getValue()) + " " + directory.relativize(file);
        }
    }

    private static MailException refusal(String damage) {
        return new MailException(MailError.CORRUPTION, damage);
    }
}
