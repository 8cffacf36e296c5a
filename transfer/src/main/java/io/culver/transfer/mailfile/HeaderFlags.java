package io.culver.transfer.mailfile;

import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.RawText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the flags that mail programs store in the headers of messages. */
final class HeaderFlags {
    /** The fields that this class reads. */
    static final List<String> FIELDS =
            List.of(
                    "Status",
                    "Subject",
                    "X-Status",
                    "X-Keywords",
                    "X-Label",
                    "X-Mozilla-Status",
                    "X-Mozilla-Status2",
                    "X-Mozilla-Keys",
                    "X-Evolution",
                    "X-KMail-EncryptionState",
                    "X-IMAP");

    /** {@code X-Mozilla-Status}: a hexadecimal number with a bit for each flag. */
    private static final Map<Integer, Flag> MOZILLA =
            Map.of(
                    0x0001, Flag.SEEN,
                    0x0002, Flag.ANSWERED,
                    0x0004, Flag.FLAGGED,
                    0x1000, Flag.of("$Forwarded"));

    private static final int MOZILLA_EXPUNGED = 0x0008;

    /**
     * {@code Status} and {@code X-Status} of mutt, Pine, UW and Dovecot: a letter for each flag.
     */
    private static final Map<Character, Flag> LETTERS =
            Map.of(
                    'R', Flag.SEEN,
                    'A', Flag.ANSWERED,
                    'F', Flag.FLAGGED,
                    'T', Flag.DRAFT,
                    'D', Flag.DELETED);

    /** {@code X-Mozilla-Status2}. */
    private static final Map<Integer, Flag> MOZILLA_2 =
            Map.of(0x0020_0000, Flag.DELETED, 0x0080_0000, Flag.of("$MDNSent"));

    /** The second number of {@code X-Evolution: 0000001a-0011; flags=work}. */
    private static final Map<Integer, Flag> EVOLUTION =
            Map.of(
                    1,
                    Flag.ANSWERED,
                    2,
                    Flag.DELETED,
                    4,
                    Flag.DRAFT,
                    8,
                    Flag.FLAGGED,
                    16,
                    Flag.SEEN);

    private static final Pattern EVOLUTION_FIELD =
            Pattern.compile("\\p{XDigit}+-(\\p{XDigit}{1,8})(?:;\\s*flags=\"?([^;\"]*))?.*");

    /** KMail has letters of its own in {@code X-Status}: its T means an attachment. */
    private static final Map<Character, Flag> KMAIL =
            Map.of(
                    'R',
                    Flag.SEEN,
                    'A',
                    Flag.ANSWERED,
                    'G',
                    Flag.FLAGGED,
                    'F',
                    Flag.of("$Forwarded"));

    private static final Pattern STATUS = Pattern.compile("[A-Z $]*");
    private static final Pattern BITS = Pattern.compile("[0-9A-Fa-f]{1,8}");

    private HeaderFlags() {}

    static Flags of(HeaderBlock header) {
        List<Flag> flags = new ArrayList<>();
        Optional<Integer> mozilla = bits(header, "X-Mozilla-Status");
        Matcher evolution = EVOLUTION_FIELD.matcher(value(header, "X-Evolution"));
        if (mozilla.isPresent()) {
            add(mozilla.get(), MOZILLA, flags);
            add(bits(header, "X-Mozilla-Status2").orElse(0), MOZILLA_2, flags);
            keywords(value(header, "X-Mozilla-Keys"), flags);
        } else if (evolution.matches()) {
            add(Integer.parseUnsignedInt(evolution.group(1), 16), EVOLUTION, flags);
            keywords(Objects.requireNonNullElse(evolution.group(2), ""), flags);
        } else {
            var letters = header.first("X-KMail-EncryptionState").isPresent() ? KMAIL : LETTERS;
            for (String field : List.of("Status", "X-Status")) {
                String value = value(header, field);
                // Other programs write words, such as "Failed".
                boolean hasLetters = STATUS.matcher(value).matches();
                for (char letter : hasLetters ? value.toCharArray() : new char[0]) {
                    Optional.ofNullable(letters.get(letter)).ifPresent(flags::add);
                }
            }
            keywords(text(header, "X-Keywords"), flags);
            labels(header).forEach(flags::add);
        }
        return Flags.copyOf(flags);
    }

    /** The labels of mutt, which it keeps in the header also in a Maildir. */
    static Flags labels(HeaderBlock header) {
        List<Flag> flags = new ArrayList<>();
        keywords(text(header, "X-Label"), flags);
        return Flags.copyOf(flags);
    }

    private static void add(int bits, Map<Integer, Flag> meanings, List<Flag> flags) {
        meanings.forEach((bit, flag) -> {
            if ((bits & bit) != 0) {
                flags.add(flag);
            }
        });
    }

    /** Some programs write commas between keywords, most only spaces. */
    private static void keywords(String names, List<Flag> flags) {
        if (names.isEmpty()) {
            return;
        }
        for (String name : names.split(names.contains(",") ? "," : "\\s+", -1)) {
            Keyword.of(name).ifPresent(flags::add);
        }
    }

    /** The flags in the fields of an export, whose keywords may contain commas. */
    static Flags ofExport(HeaderBlock header) {
        List<Flag> flags = new ArrayList<>(of(header).stream().filter(Flag::isSystem).toList());
        for (String name : value(header, "X-Keywords").split(" ", -1)) {
            Keyword.of(name).ifPresent(flags::add);
        }
        return Flags.copyOf(flags);
    }

    /**
     * Whether the message was deleted in Thunderbird, which removes it from the file only later.
     */
    static boolean isExpunged(HeaderBlock header) {
        return bits(header, "X-Mozilla-Status")
                .filter(bits -> (bits & MOZILLA_EXPUNGED) != 0)
                .isPresent();
    }

    /** Whether this is the pseudo message in which UW's programs store data about the folder. */
    static boolean isFolderData(HeaderBlock header) {
        return header.value("X-IMAP").isPresent()
                && value(header, "Subject").startsWith("DON'T DELETE THIS MESSAGE");
    }

    private static Optional<Integer> bits(HeaderBlock header, String field) {
        String bits = value(header, field);
        return BITS.matcher(bits).matches()
                ? Optional.of(Integer.parseUnsignedInt(bits, 16))
                : Optional.empty();
    }

    private static String text(HeaderBlock header, String field) {
        return header.first(field).map(HeaderField::text).orElse("");
    }

    private static String value(HeaderBlock header, String field) {
        return header.value(field).map(RawText::octets).orElse("");
    }
}
