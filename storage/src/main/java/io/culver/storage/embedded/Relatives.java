package io.culver.storage.embedded;

import io.culver.file.PrivateFiles;
import io.culver.storage.StoreNotes;
import io.culver.storage.Succession;
import io.culver.storage.UnusableStoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the directories that stem from the same store as a restored one: the store that it
 * replaces, and other backups. Changes none of them.
 */
public record Relatives(Path directory) {
    /** Has RocksDB's number of the last change in the backup. */
    private static final String END = "BACKUP_END";

    /** Where the manual puts backups. Those of earlier releases do not record their place. */
    private static final Path USUAL = Path.of("/var/backups/culver");

    /**
     * RocksDB's random id of a database, with its tag and length. Checkpoints keep it, in all
     * releases.
     */
    private static final Pattern ID = Pattern.compile("\\x81\\x40\\x24([0-9a-f-]{36})");

    /** The id is in the first record of a manifest. */
    private static final int ID_WITHIN = 256;

    /**
     * A store or a backup.
     *
     * @param lead the number of its changes minus that of the restored backup
     */
    public record Relative(Path directory, long lead) {}

    /** To be called before a backup's first write. */
    void noteEndOfBackup(long change) throws IOException {
        if (Files.notExists(directory.resolve(END))) {
            PrivateFiles.write(directory.resolve(END), change + "\n");
        }
    }

    /**
     * If the number is lost, all relatives count as later: that revokes too much, never too little.
     */
    private long endOfBackup() {
        try {
            return Long.parseLong(DataDirectory.text(directory.resolve(END)).strip());
        } catch (IOException | NumberFormatException _) {
            return 0;
        }
    }

    /**
     * Looks in and beside the data directory, at the former stores, and where the backup was
     * written.
     *
     * @param named further stores, backups, or directories that contain such
     * @param unreadable gets each place that may have later changes, with the cause
     */
    public List<Relative> find(List<Path> named, BiConsumer<Path, String> unreadable) {
        var notes = new NoteFiles(directory);
        Set<Path> places = new LinkedHashSet<>();
        named.forEach(it -> addAll(it, places, unreadable));
        Optional.ofNullable(notes.read().get(StoreNotes.Note.BACKUPS))
                .ifPresent(it -> addAll(Path.of(it), places, unreadable));
        List<Path> guessed =
                new ArrayList<>(
                        List.of(USUAL, directory.resolve(".."), directory.resolve("../..")));
        new Succession(Optional.of(notes)).formerPlaces().forEach(it -> guessed.add(Path.of(it)));
        guessed.forEach(it -> addAll(it, places, (_, _) -> {}));

        List<Relative> found = new ArrayList<>();
        for (Path place : places) {
            try {
                examine(place, unreadable).ifPresent(found::add);
            } catch (IOException | UnusableStoreException e) {
                unreadable.accept(place, cause(e));
            }
        }
        for (Path it : named) {
            if (found.stream().noneMatch(relative -> relative.directory().startsWith(real(it)))) {
                unreadable.accept(it, "it has no other copy of this store");
            }
        }
        return found;
    }

    private static String cause(Exception e) {
        return e instanceof IOException
                ? e.toString()
                : String.valueOf(e.getMessage()).replaceFirst("; mail of any.*", "");
    }

    private static void addAll(Path parent, Set<Path> places, BiConsumer<Path, String> unreadable) {
        add(parent, places);
        try (DirectoryStream<Path> children =
                Files.newDirectoryStream(parent, Files::isDirectory)) {
            for (Path child : children) {
                add(child, places);
                add(child.resolve("store"), places);
                if (!Files.isExecutable(child) && !child.endsWith("lost+found")) {
                    unreadable.accept(child, "no permission");
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            unreadable.accept(parent, e.toString());
        }
    }

    /**
     * Any of these files shows a store, as the others may be lost. An unfinished backup has none.
     */
    private static void add(Path place, Set<Path> places) {
        if (Stream.of("FORMAT", "SYNCED", Recovery.BACKUP)
                .anyMatch(it -> Files.isRegularFile(place.resolve(it)))) {
            places.add(real(place));
        }
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            return path.toAbsolutePath().normalize();
        }
    }

    /**
     * Closing a file of this process's own store would release its lock, so that is never opened.
     */
    private Optional<Relative> examine(Path place, BiConsumer<Path, String> unreadable)
            throws IOException {
        if (Files.isSameFile(place, directory) || !idOf(place).equals(idOf(directory))) {
            return Optional.empty();
        }
        Inspection files = inspect(place);
        files.loss()
                .ifPresent(it ->
                        unreadable.accept(place, "its latest changes are lost: " + it.damage()));
        return Optional.of(new Relative(place, files.kept() - endOfBackup()));
    }

    /**
     * For a backup that is not restored yet: by how many changes another one is ahead. Absent if
     * that is of another store.
     *
     * @throws UnusableStoreException if it is damaged, or of a later release
     */
    public Optional<Long> leadOf(Path other) throws IOException {
        if (!idOf(other).equals(idOf(directory))) {
            return Optional.empty();
        }
        Inspection files = inspect(other);
        if (files.loss().isPresent()) {
            throw new UnusableStoreException(other + " is damaged: " + files.loss().get().damage());
        }
        return Optional.of(files.kept() - inspect(directory).kept());
    }

    private static Inspection inspect(Path place) throws IOException {
        var _ = StoreFormat.read(place);
        return Inspection.of(DataDirectory.database(place), LastSync.readFrom(place));
    }

    private static String idOf(Path store) throws IOException {
        Path files = DataDirectory.database(store);
        for (Path manifest : DataDirectory.numbered(files, "MANIFEST-[0-9]+").reversed()) {
            try (InputStream in = Files.newInputStream(manifest)) {
                Matcher id =
                        ID.matcher(
                                new String(in.readNBytes(ID_WITHIN), StandardCharsets.ISO_8859_1));
                if (id.find()) {
                    return id.group(1);
                }
            }
        }
        throw new UnusableStoreException("the MANIFEST in " + files + " is missing or damaged");
    }
}
