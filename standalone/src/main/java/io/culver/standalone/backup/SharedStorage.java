package io.culver.standalone.backup;

import io.culver.file.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory that all nodes have mounted. Each backup in it is a directory of lists, named by its
 * time. The lists refer to {@code files}, which the backups share. Their order does not depend on
 * the clock. ADR 0073
 */
public final class SharedStorage {
    static final String FILES = "files";

    /** A backup has this file while its command runs, and after the command was killed. */
    static final String RUNNING = "RUNNING";

    /** The files that an unfinished backup needs. Written before the first is copied. */
    static final String WANTED = "WANTED";

    /** The earlier backups with later names, as a clock was wrong then, or is wrong now. */
    private static final String AFTER = "AFTER";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);
    private static final Pattern BACKUP = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d{6}Z");

    /** The id of a node, a table, and a file with its version. */
    private static final Pattern STORED =
            Pattern.compile("([\\w-]{36}/[\\w-]+/[\\w.-]+@[\\w.-]+?)(?:\\.sha256)?$");

    /** Each deletion may be a request to a bucket. */
    private static final int DELETIONS_AT_ONCE = 32;

    private final Path directory;
    private final Progress progress;

    public SharedStorage(Path directory, Progress progress) {
        this.directory = directory.toAbsolutePath();
        this.progress = progress;
    }

    /** The directory for a backup that begins now. */
    public Path next(Instant now) throws IOException {
        Set<Path> taken = new HashSet<>();
        for (Path other : backups()) {
            taken.add(other);
            taken.addAll(predecessors(other));
        }
        Instant time = now;
        while (taken.contains(named(time))) {
            time = time.plusSeconds(1);
        }
        return named(time);
    }

    /** Makes a backup that begins the newest, whatever the names of the others are. */
    void makeNewest(Path backup) throws IOException {
        List<String> ahead =
                backups().stream()
                        .filter(it -> it.compareTo(backup) > 0)
                        .map(it -> String.valueOf(it.getFileName()))
                        .toList();
        if (!ahead.isEmpty()) {
            PrivateFiles.write(backup.resolve(AFTER), String.join("\n", ahead) + "\n");
            progress.step(
                    "warning: the earlier backup %s has a later name, so a clock is or was wrong; this one counts as the newest"
                            .formatted(ahead.getFirst()));
        }
    }

    private List<Path> predecessors(Path backup) throws IOException {
        if (Files.isRegularFile(backup)) {
            return List.of();
        }
        Path list = backup.resolve(AFTER);
        try {
            return Files.readAllLines(list, StandardCharsets.ISO_8859_1).stream()
                    .filter(BACKUP.asMatchPredicate())
                    .map(directory::resolve)
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    private Path named(Instant time) {
        return directory.resolve(TIME.format(time));
    }

    /** Finished or not, the newest first. */
    private List<Path> backups() throws IOException {
        List<Path> ordered = new ArrayList<>();
        for (Path backup : byNameDescending()) {
            List<Path> older = predecessors(backup);
            long newer = ordered.stream().takeWhile(it -> !older.contains(it)).count();
            ordered.add(Math.toIntExact(newer), backup);
        }
        return ordered;
    }

    private List<Path> byNameDescending() throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(it -> BACKUP.matcher(String.valueOf(it.getFileName())).matches())
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    /** The backups of another keyspace, which may be empty, must not displace the existing ones. */
    void requireSameStore(Plan plan, UUID store) throws IOException {
        List<Path> finished = backups().stream().filter(Manifest::isIn).toList();
        for (Path backup : finished) {
            Plan other;
            try {
                other = Manifest.of(backup).plan();
            } catch (BackupException damage) {
                if (backup.equals(finished.getFirst())) {
                    throw damage;
                }
                continue; // an old, damaged backup must not prevent new ones
            }
            boolean isSame =
                    StoreIdFile.read(backup)
                            .map(store::equals)
                            .orElse(other.isOfSameKeyspace(plan));
            if (!isSame) {
                throw new BackupException(
                        "%s has backups of another cluster or keyspace: give a new directory; if that store was lost, first restore it",
                        directory);
            }
        }
    }

    /**
     * Deletes all finished backups but the newest {@code count}, unfinished ones that are of no
     * more use, and then the files that no backup needs. Can be repeated, and can run beside a
     * backup.
     *
     * @param deletesLarger whether that includes the last backup with far more mail than those that
     *     stay
     */
    public void keep(int count, boolean deletesLarger, Instant now) throws IOException {
        List<Path> all = backups();
        Path newest =
                all.stream()
                        .filter(Manifest::isIn)
                        .findFirst()
                        .orElseThrow(
                                () -> new BackupException("%s has no finished backup", directory));
        var _ = BackupFiles.of(Manifest.of(newest), newest); // or an older one is needed
        List<Path> finished = all.stream().filter(Manifest::isIn).toList();
        Set<Path> kept = new HashSet<>(finished.stream().limit(count).toList());
        if (!deletesLarger) {
            for (Path larger : farLarger(finished, count)) {
                kept.add(larger);
                progress.step(
                        "kept %s, the last backup with far more mail (%s); --delete-larger deletes it"
                                .formatted(larger, BackupSize.of(larger).text()));
            }
        }
        for (Path backup : all) {
            // The clock may be wrong, so it condemns only what a finished backup has overtaken.
            boolean mayRun =
                    Files.exists(backup.resolve(RUNNING))
                            && (isRecent(backup, now) || all.indexOf(backup) < all.indexOf(newest));
            // One that has finished since the list was made is new.
            boolean isKept =
                    finished.contains(backup)
                            ? kept.contains(backup)
                            : mayRun || Manifest.isIn(backup) || backup.equals(all.getFirst());
            if (!isKept) {
                Manifest.deleteFrom(backup);
                PrivateFiles.deleteDirectory(backup);
                progress.step("deleted " + backup);
            }
        }
        deleteUnusedFiles();
    }

    /** Whether the snapshots of a backup can still exist. */
    private boolean isRecent(Path backup, Instant now) {
        return backup.compareTo(named(now.minus(NodeCommands.SNAPSHOT_LIFE))) > 0
                && backup.compareTo(named(now.plus(NodeCommands.SNAPSHOT_LIFE))) < 0;
    }

    /**
     * Of the backups behind the first {@code count}, each that has far more mail than all newer
     * ones that stay.
     */
    private static List<Path> farLarger(List<Path> finished, int count) throws IOException {
        List<Path> larger = new ArrayList<>();
        var largest = new BackupSize(0, 0);
        for (int i = 0; i < finished.size(); i++) {
            BackupSize size = BackupSize.of(finished.get(i));
            if (i < count) {
                largest = largest.max(size);
            } else if (size.isFarLargerThan(largest)) {
                larger.add(finished.get(i));
                largest = largest.max(size);
            }
        }
        return larger;
    }

    /**
     * The directory itself, unless it has backups: then the newest finished one. Fails if an older
     * one has far more mail, as the newest may be of an empty store.
     */
    public Path newestOrItself() throws IOException {
        if (!Files.isDirectory(directory)) {
            return directory;
        }
        List<Path> finished = backups().stream().filter(Manifest::isIn).toList();
        if (finished.isEmpty()) {
            return directory;
        }
        Path newest = finished.getFirst();
        List<Path> larger = farLarger(finished, 1);
        if (!larger.isEmpty()) {
            throw new BackupException(
                    "the newest backup, %s, has %s, but %s has %s: name the one that you want",
                    newest,
                    BackupSize.of(newest).text(),
                    larger.getLast(),
                    BackupSize.of(larger.getLast()).text());
        }
        progress.step("the newest backup is " + newest);
        return newest;
    }

    /** Lists the files before the backups, so that it finds the backup that has written a file. */
    private void deleteUnusedFiles() throws IOException {
        Path files = directory.resolve(FILES);
        Set<String> unused = new HashSet<>();
        try (Stream<Path> all = Files.walk(files, 3)) {
            all.forEach(it -> stored(it.toString()).ifPresent(unused::add));
        }
        for (Path backup : backups()) {
            boolean mayRun = Files.exists(backup.resolve(RUNNING));
            boolean hasList = spare(backup.resolve(WANTED), unused);
            if (Manifest.isIn(backup)) {
                for (String node : Manifest.of(backup).copies().keySet()) {
                    var _ = spare(backup.resolve(node).resolve(NodeCopy.SUMS), unused);
                }
            } else if (mayRun && !hasList) {
                progress.step(
                        "unused files stay, as %s is just beginning; delete it if its command was killed"
                                .formatted(backup));
                return;
            }
        }
        List<Job> jobs = new ArrayList<>();
        for (String name : unused) {
            jobs.add(() -> {
                Files.deleteIfExists(files.resolve(name + ".sha256"));
                Files.deleteIfExists(files.resolve(name));
            });
        }
        Job.runAll(jobs, DELETIONS_AT_ONCE);
        progress.step("deleted %s files that no backup needs".formatted(unused.size()));
    }

    /** Removes the files of a list from the set. Returns whether the list exists. */
    private static boolean spare(Path list, Set<String> unused) throws IOException {
        try (Stream<String> lines = Files.lines(list, StandardCharsets.ISO_8859_1)) {
            lines.forEach(it -> stored(it).ifPresent(unused::remove));
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private static Optional<String> stored(String path) {
        return STORED.matcher(path).results().map(it -> it.group(1)).findFirst();
    }
}
