package io.culver.transfer.mailfile;

import io.culver.file.DurableFiles;
import io.culver.file.PrivateFiles;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.ModifiedUtf7;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exports to a Maildir with Maildir++ folders: INBOX is the directory itself, {@code A/B} is {@code
 * .A.B} in modified UTF-7. File names contain flags, date, time zone, and up to 26 keywords of a
 * folder.
 */
public final class MaildirSink implements MailSink {
    static final List<String> PARTS = List.of("cur", "new", "tmp");

    /** Some file systems store no time before 1970 or after this one. */
    private static final long LATEST = 0xFFFF_FFFFL;

    /** A sync waits for the disk about as long for this many files as for a few. */
    private static final int SYNCED_TOGETHER = 2_000;

    private final Path root;
    private final ExportPaths places;
    private FoundFolder current = FoundFolder.of("");
    private Path maildir;
    private KeywordLetters keywords = KeywordLetters.none();

    /** Files of earlier exports that have not been claimed yet, by their digests. */
    private final Map<String, Deque<Path>> unclaimed = new HashMap<>();

    /** Files of earlier exports that are not whole, by the digests that they should have. */
    private final Map<String, Deque<Path>> damaged = new HashMap<>();

    /** The unique parts of the names of all whole files. */
    private final Set<String> taken = new HashSet<>();

    private final Map<String, Integer> copies = new HashMap<>();

    /** Files that get their final names at the next {@link #sync}. */
    private final List<Renaming> pending = new ArrayList<>();

    private boolean isOpen;

    /**
     * @param isNew whether its content still has to be synced
     * @param replaced the damaged file of the same message
     */
    private record Renaming(Path from, Path to, boolean isNew, Optional<Path> replaced) {}

    public MaildirSink(Path root) throws IOException {
        this.root = root;
        this.maildir = root;
        this.places = new ExportPaths(root, PARTS);
    }

    @Override
    public void folder(FoundFolder folder) throws IOException {
        close();
        maildir = places.of(folder, place(folder.name()), ".", "");
        for (String part : PARTS) {
            PrivateFiles.createDirectories(maildir.resolve(part));
        }
        keywords = KeywordLetters.in(maildir);
        current = folder;
        Stream.of(unclaimed, damaged, copies).forEach(Map::clear);
        taken.clear();
        for (Path file : files("tmp")) {
            if (name(file).digest().isPresent()) { // of an export that was interrupted
                Files.delete(file);
            }
        }
        readEarlier(files("cur"));
        readEarlier(files("new"));
        isOpen = true;
    }

    private List<Path> files(String part) throws IOException {
        try (Stream<Path> files = Files.list(maildir.resolve(part))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** Trusts no name: a power cut or a failing disk may have taken what is behind it. */
    private void readEarlier(List<Path> files) throws IOException {
        Map<Path, String> digests = new ConcurrentHashMap<>();
        ManyFiles.forEach(
                files,
                file -> {
                    digests.put(file, shortened(ContentDigest.of(file)));
                    DurableFiles.sync(file);
                });
        for (Path file : files) {
            String digest = digests.getOrDefault(file, "");
            String wanted = name(file).digest().orElse(digest);
            if (wanted.equals(digest)) {
                unclaimed.computeIfAbsent(digest, _ -> new ArrayDeque<>()).add(file);
                taken.add(name(file).unique());
            } else {
                damaged.computeIfAbsent(wanted, _ -> new ArrayDeque<>()).add(file);
            }
        }
    }

    private static MaildirName name(Path file) {
        return MaildirName.of(String.valueOf(file.getFileName()));
    }

    static String place(String name) {
        return name.isEmpty()
                ? "."
                : Stream.of(name.split("/", -1))
                        // A dot separates levels; within a name it is encoded, as Courier does.
                        .map(level -> "." + ModifiedUtf7.encode(level).replace(".", "&AC4-"))
                        .collect(Collectors.joining());
    }

    static String shortened(String digest) {
        return digest.substring(0, MaildirName.DIGEST_LENGTH);
    }

    @Override
    public boolean claim(String digest, Flags flags) throws IOException {
        Path file = unclaimed.getOrDefault(shortened(digest), new ArrayDeque<>()).poll();
        if (file == null) {
            return false;
        }
        Path wanted = finalPath(name(file), flags);
        if (!file.equals(wanted)) {
            pending.add(new Renaming(file, wanted, false, Optional.empty()));
        }
        return true;
    }

    @Override
    public void write(FoundMessage message) throws IOException {
        if (!isOpen || !message.folder().equals(current.name())) {
            folder(FoundFolder.of(message.folder()));
        }
        String digest = shortened(ContentDigest.of(message.octets()));
        InternalDate date = message.date().orElseGet(() -> InternalDate.of(Instant.EPOCH));
        String unique;
        do {
            int copy = copies.merge(digest, 1, Integer::sum);
            unique = MaildirName.unique(date, digest, copy, message.octets().size());
        } while (!taken.add(unique));
        // Written to tmp first, so that readers of the Maildir never see an incomplete message.
        Path unfinished = maildir.resolve("tmp").resolve(unique);
        try {
            Files.write(unfinished, message.octets().shared());
            Files.setLastModifiedTime(unfinished, time(date));
        } catch (IOException e) {
            Files.deleteIfExists(unfinished);
            throw e;
        }
        Path replaced = damaged.getOrDefault(digest, new ArrayDeque<>()).poll();
        Path wanted = finalPath(new MaildirName(unique, ""), message.flags());
        pending.add(new Renaming(unfinished, wanted, true, Optional.ofNullable(replaced)));
        if (pending.size() >= SYNCED_TOGETHER) {
            sync();
        }
    }

    static FileTime time(InternalDate date) {
        long seconds = Math.clamp(date.instant().getEpochSecond(), 0, LATEST);
        return FileTime.from(Instant.ofEpochSecond(seconds));
    }

    private Path finalPath(MaildirName name, Flags flags) {
        // A semicolon is what mbsync writes where there can be no colon.
        String info = places.allowsAllNames() ? ":2," : ";2,";
        return maildir.resolve("cur")
                .resolve(name.unique() + info + letters(name.unique(), flags, keywords));
    }

    /** Contents, and the meaning of letters, are on the disk before any name refers to them. */
    @Override
    public void sync() throws IOException {
        if (!isOpen) {
            return;
        }
        List<Renaming> batch = List.copyOf(pending);
        pending.clear();
        ManyFiles.forEach(
                batch.stream().filter(Renaming::isNew).map(Renaming::from).toList(),
                DurableFiles::sync);
        keywords.save();
        for (Renaming each : batch) {
            if (each.replaced.isPresent()) {
                Files.deleteIfExists(each.replaced.get());
            }
        }
        for (Renaming each : batch) {
            Files.move(each.from, each.to, StandardCopyOption.ATOMIC_MOVE);
        }
        DurableFiles.sync(maildir.resolve("cur"));
    }

    /** Sorted, as the Maildir format demands. */
    static String letters(String unique, Flags flags, KeywordLetters keywords) {
        StringBuilder letters = new StringBuilder();
        MaildirName.FLAGS.entrySet().stream()
                .filter(entry -> flags.contains(entry.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .forEach(letters::append);
        List<Flag> others =
                flags.stream().filter(flag -> !MaildirName.FLAGS.containsValue(flag)).toList();
        return letters + keywords.letters(unique, others);
    }

    @Override
    public void close() throws IOException {
        try {
            sync();
        } finally {
            isOpen = false;
        }
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
