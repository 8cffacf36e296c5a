package io.culver.transfer.migration;

import io.culver.file.DurableFiles;
import io.culver.file.FileOwner;
import io.culver.file.Presence;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.transfer.grpc.LogEnd;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The record of the messages that have been imported from one folder: an append-only file with a
 * line for each message. Without it, messages that the owner has since deleted or moved here would
 * be imported again. If the file is lost, the next run compares contents instead.
 *
 * <p>Each batch of lines follows one with the account's last change at that time. A batch whose
 * change the account has lost by a restore is ignored.
 */
final class MigratedMessages {
    private static final String ADDED = "+";
    private static final String REMOVED = "-";
    private static final String CHANGE = "@";

    /** Ends each line. A line without it was cut off when the process died, and is ignored. */
    private static final String END = ".";

    private final Path file;
    private final Map<Key, Entry> entries = new HashMap<>();

    private final Supplier<LogEnd> log;

    /** While the file is read: the change of the present batch. */
    private Optional<ModSeq> batch = Optional.empty();

    private MigratedMessages(Path file, Supplier<LogEnd> log) {
        this.log = log;
        this.file = file;
    }

    static MigratedMessages read(Path file, Supplier<LogEnd> log) throws IOException {
        var migrated = new MigratedMessages(file, log);
        if (Presence.exists(file)) {
            LogEnd end = log.get();
            try (BufferedReader in =
                    FileOwner.read(
                            file,
                            () -> Files.newBufferedReader(file, StandardCharsets.ISO_8859_1))) {
                in.lines().forEach(it -> migrated.parse(it, end));
            }
        }
        return migrated;
    }

    private void parse(String line, LogEnd end) {
        String[] words = line.split(" ", -1);
        if (!words[words.length - 1].equals(END)) {
            return;
        }
        try {
            if (words[0].equals(CHANGE)) {
                batch = Optional.of(new ModSeq(Long.parseLong(words[1])));
                return;
            }
            if (!end.has(batch)) {
                return;
            }
            var key = new Key(Long.parseLong(words[1]), new Uid(Long.parseLong(words[2])));
            if (words[0].equals(REMOVED)) {
                entries.remove(key);
            } else {
                List<Flag> flags = new ArrayList<>();
                for (int i = 6; i < words.length - 1; i++) {
                    flags.add(Flag.of(words[i]));
                }
                entries.put(key, new Entry(key, words[3], words[4], words[5], Flags.copyOf(flags)));
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            // An invalid line counts as missing: its message is compared by content.
        }
    }

    /**
     * The entry of a message that the server lists. Size and date must match, too, because some
     * servers renumber messages without a new UIDVALIDITY.
     */
    Optional<Entry> find(long validity, RemoteMessage listed) {
        return Optional.ofNullable(entries.get(new Key(validity, listed.uid())))
                .filter(it ->
                        it.size.equals(Long.toString(listed.size()))
                                && it.date.equals(seconds(listed)));
    }

    Collection<Entry> entries() {
        return List.copyOf(entries.values());
    }

    static Entry entry(long validity, RemoteMessage message, String sha256, Flags flags) {
        return new Entry(
                new Key(validity, message.uid()),
                Long.toString(message.size()),
                seconds(message),
                sha256,
                flags);
    }

    private static String seconds(RemoteMessage message) {
        return message.date()
                .map(InternalDate::instant)
                .map(it -> Long.toString(it.getEpochSecond()))
                .orElse("none");
    }

    /**
     * Records imported messages, and waits until that is on the disk.
     *
     * @param outdated earlier entries to remove, such as those of renumbered messages
     */
    void add(List<Entry> fresh, List<Entry> outdated) throws IOException {
        boolean isNew = !Presence.exists(file);
        Optional<ModSeq> last =
                fresh.isEmpty() && outdated.isEmpty()
                        ? Optional.empty()
                        : Optional.of(log.get().last());
        try (BufferedWriter out = FileOwner.read(file, this::openToAppend)) {
            if (last.isPresent()) {
                out.write("\n" + CHANGE + " " + last.get().value() + " " + END);
            }
            for (Entry each : outdated) {
                entries.remove(each.key);
                out.write("\n" + REMOVED + " " + each.key + " " + END);
            }
            for (Entry each : fresh) {
                entries.put(each.key, each);
                out.write("\n" + ADDED + " " + each + " " + END);
            }
        }
        if (isNew || !fresh.isEmpty() || !outdated.isEmpty()) {
            DurableFiles.sync(file);
        }
        if (isNew) {
            DurableFiles.syncName(file);
        }
    }

    private BufferedWriter openToAppend() throws IOException {
        return Files.newBufferedWriter(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private record Key(long validity, Uid uid) {
        @Override
        public String toString() {
            return validity + " " + uid.value();
        }
    }

    /** An imported message, as the other server listed it. */
    record Entry(Key key, String size, String date, String sha256, Flags flags) {
        boolean hasUidValidity(long uidValidity) {
            return key.validity() == uidValidity;
        }

        Entry with(Flags fresh) {
            return new Entry(key, size, date, sha256, fresh);
        }

        @Override
        public String toString() {
            StringBuilder line = new StringBuilder();
            line.append(key).append(' ').append(size).append(' ').append(date);
            line.append(' ').append(sha256);
            flags.forEach(flag -> line.append(' ').append(flag.name()));
            return line.toString();
        }
    }
}
