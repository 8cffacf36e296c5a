package io.culver.transfer.mailfile;

import io.culver.model.Flag;
import io.culver.model.InternalDate;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a message file in a Maildir: the time of delivery, a unique part, and after {@code
 * :2,} a letter for each flag.
 *
 * @param unique everything before the flags
 * @param letters the letters of the flags
 */
record MaildirName(String unique, String letters) {
    /** How many hexadecimal digits of the content's SHA-256 the name has. */
    static final int DIGEST_LENGTH = 32;

    static final Map<Character, Flag> FLAGS =
            Map.of(
                    'D', Flag.DRAFT,
                    'F', Flag.FLAGGED,
                    'P', Flag.of("$Forwarded"),
                    'R', Flag.ANSWERED,
                    'S', Flag.SEEN,
                    'T', Flag.DELETED);

    /**
     * Windows allows no colon, so programs write another character. File servers and archivers
     * replace it by an underscore, a code, or a character that looks like it.
     */
    private static final Pattern INFO =
            Pattern.compile(
                    "(.*)(?:(?:[:;!\uF022\uF03A\uFF1A\uA789]|%3[Aa])2,|[_-]2,(?=[A-Za-z]*$))([A-Za-z]*).*");

    private static final Pattern USUAL = Pattern.compile("-?\\d{9,12}\\..+");

    private static final Pattern DELIVERED = Pattern.compile("(-?\\d{1,12})\\..*");

    /** The unique part that Culver writes. It contains the date with its time zone. */
    private static final Pattern CULVER =
            Pattern.compile(
                    "(-?\\d{1,12})\\.([0-9a-f]{32})_\\d+\\.culver,S=(\\d{1,10}),Z=([+-]\\d{4})");

    /** A file this much newer than its message was copied, so its time is not that of receipt. */
    private static final Duration COPIED = Duration.ofDays(1);

    static MaildirName of(String name) {
        Matcher info = INFO.matcher(name);
        return info.matches()
                ? new MaildirName(info.group(1), info.group(2))
                : new MaildirName(name, "");
    }

    static boolean hasFlags(String name) {
        return INFO.matcher(name).matches();
    }

    /** Whether this is a name that programs give to messages of a Maildir. */
    static boolean isUsual(String name) {
        return !name.startsWith(".") && (USUAL.matcher(name).matches() || hasFlags(name));
    }

    static String unique(InternalDate date, String digest, int copy, int size) {
        String zone = date.zone().equals(ZoneOffset.UTC) ? "+0000" : date.zone().getId();
        return date.instant().getEpochSecond()
                + "."
                + digest
                + "_"
                + copy
                + ".culver,S="
                + size
                + ",Z="
                + zone.replace(":", "");
    }

    /** The content's digest, if Culver wrote the name. */
    Optional<String> digest() {
        Matcher culver = CULVER.matcher(unique);
        return culver.matches() ? Optional.of(culver.group(2)) : Optional.empty();
    }

    /** The content's size, if Culver wrote the name. */
    OptionalLong size() {
        Matcher culver = CULVER.matcher(unique);
        return culver.matches()
                ? OptionalLong.of(Long.parseLong(culver.group(3)))
                : OptionalLong.empty();
    }

    /**
     * The date of receipt: from the name if Culver wrote it, else the time of the file. If the file
     * seems to be a copy, an earlier date in the header or the name is preferred.
     *
     * @param file the file's modification time
     * @param header the date in the message's header
     */
    Optional<InternalDate> date(
            Optional<Instant> file, Optional<InternalDate> header, Instant today) {
        Optional<InternalDate> own = ownDate();
        if (own.isPresent()) {
            return own;
        }
        Optional<Instant> delivered = delivered();
        boolean isCopy =
                file.isEmpty()
                        || unique.contains(",U=") // written by OfflineIMAP or mbsync
                        || file.get().isAfter(today.minus(COPIED))
                        || delivered.filter(it -> file.get().isAfter(it.plus(COPIED))).isPresent();
        if (!isCopy) {
            return file.map(InternalDate::of);
        }
        Instant earliest =
                delivered
                        .filter(it -> file.isEmpty() || it.isBefore(file.get().minus(COPIED)))
                        .or(() -> file)
                        .orElse(today);
        return header.filter(it -> it.instant().isBefore(earliest.minus(COPIED)))
                .or(() -> Optional.of(InternalDate.of(earliest)));
    }

    private Optional<InternalDate> ownDate() {
        Matcher culver = CULVER.matcher(unique);
        if (!culver.matches()) {
            return Optional.empty();
        }
        Instant instant = Instant.ofEpochSecond(Long.parseLong(culver.group(1)));
        return Optional.of(new InternalDate(instant, ZoneOffset.of(culver.group(4))));
    }

    private Optional<Instant> delivered() {
        Matcher seconds = DELIVERED.matcher(unique);
        try {
            return seconds.matches()
                    ? Optional.of(Instant.ofEpochSecond(Long.parseLong(seconds.group(1))))
                            .filter(it -> it.isAfter(Instant.EPOCH.plus(COPIED)))
                    : Optional.empty();
        } catch (DateTimeException beyondAllDates) {
            return Optional.empty();
        }
    }

    /**
     * The message's flags and keywords.
     *
     * @param keywords the folder's keywords, by their letters from a on
     */
    List<Flag> flags(List<Optional<Flag>> keywords) {
        List<Flag> flags = new ArrayList<>();
        for (int i = 0; i < letters.length(); i++) {
            char letter = letters.charAt(i);
            int keyword = letter - 'a';
            if (FLAGS.containsKey(letter)) {
                flags.add(FLAGS.get(letter));
            } else if (keyword >= 0 && keyword < keywords.size()) {
                keywords.get(keyword).ifPresent(flags::add);
            }
        }
        return flags;
    }
}
