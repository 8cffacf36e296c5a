package io.culver.transfer.mailfile;

import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.transfer.mailfile.tree.ArchiveKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a file has in it, by its first octets. Its name counts only where these say too little. */
enum FileFormat {
    EMPTY,
    MBOX,
    /** An mbox file of Google Takeout with a whole account. */
    TAKEOUT,
    MESSAGE,
    /** Begins with fields, none of which is known from mail. */
    FIELDS,
    /** Text after an empty line. */
    WITHOUT_HEADER,
    EMLX,
    /** The attributes of another file, which a Mac writes beside it. */
    APPLE_DOUBLE,
    UNKNOWN,
    ARCHIVE("is an archive in the source: import it by itself"),
    SEVEN_ZIP("is a 7z archive: unpack it first, as by '7z x'"),
    RAR("is a rar archive: unpack it first, as by 'unrar x'"),
    MAIL_CRYPT(
            "is encrypted by Dovecot's mail_crypt: copy the account from the running server with"
                    + " 'import --from', or decrypt the files with 'doveadm fs get crypt'"),
    ENCRYPTED("is encrypted: decrypt it first"),
    DBOX(
            "is mail in Dovecot's dbox format: copy the account from the running server with"
                    + " 'import --from', or convert it to a Maildir with 'doveadm backup'"),
    PST(
            "is a mail store of Outlook (.pst, .ost): convert it with 'readpst -r' (Debian:"
                    + " pst-utils), and import the result"),
    MSG(
            "is a message of Outlook (.msg): convert it to .eml with msgconvert (Debian:"
                    + " libemail-outlook-message-perl)"),
    DBX("is a folder of Outlook Express (.dbx): convert it to .eml files with undbx"),
    OF_OTHER_PROGRAM(
            "is mail in a program's own format: let that program save it as mbox or .eml, or copy"
                    + " it to Culver by IMAP"),
    NOT_DOWNLOADED("stands for a file that is only in iCloud: download it first");

    private static final String OLE = "\u00D0\u00CF\u0011\u00E0\u00A1\u00B1\u001A\u00E1";

    /** The names of streams in a message of Outlook begin like this. */
    private static final String MSG_STREAM =
            new String(
                    "__substg1.0_".getBytes(StandardCharsets.UTF_16LE),
                    StandardCharsets.ISO_8859_1);

    /** Version, size of a message's header, and time of creation. */
    private static final Pattern DBOX_LINE =
            Pattern.compile("[12] M\\p{XDigit}+ C\\p{XDigit}+[ \n]");

    /** Babyl of Emacs, MMDF, and mbx of UW. */
    private static final Pattern OLD_MAILBOX =
            Pattern.compile("BABYL OPTIONS:|\\x01{4}\r?\n|\\*mbx\\*\r\n");

    private static final Pattern ENCRYPTION =
            Pattern.compile(
                    "-----BEGIN (PGP MESSAGE|AGE ENCRYPTED)|age-encryption\\.org/|Salted__");

    private static final Pattern ENCRYPTED_NAME =
            Pattern.compile(".*\\.(eml|mbox|tar|tgz|zip|gz|bz2|xz|zst)\\.(gpg|pgp|age|enc)");

    /** Outlook for Mac, Notes, The Bat and Pegasus. */
    private static final Pattern OTHER_PROGRAMS =
            Pattern.compile(".*\\.(olm|olk1[45](message|msgsource)|nsf|tbb|pmm)");

    /** Documents that are zip files. */
    private static final Pattern DOCUMENT =
            Pattern.compile(
                    ".*\\.((doc|xls|ppt)[xm]|od[tspg]|pages|numbers|key|epub|xpi|jar|pkpass)");

    /** Text has fewer control characters than one in this many octets; random octets have more. */
    private static final int CONTROLS_ONE_IN = 16;

    private final String obstacle;

    FileFormat() {
        this("");
    }

    FileFormat(String obstacle) {
        this.obstacle = obstacle;
    }

    /** For mail that cannot be imported as it is: what it is, and what helps. */
    Optional<String> obstacle() {
        return Optional.of(obstacle).filter(it -> !it.isEmpty());
    }

    boolean isMbox() {
        return this == MBOX || this == TAKEOUT;
    }

    static FileFormat of(String name, byte[] beginning) {
        String text = new String(beginning, StandardCharsets.ISO_8859_1);
        if (text.isBlank()) {
            return EMPTY;
        }
        String lower = name.toLowerCase(Locale.ROOT);
        FileFormat signed = bySignature(lower, text);
        FileFormat format = signed == UNKNOWN ? ofText(name, text, beginning) : signed;
        if (format == MBOX || format == TAKEOUT || format == MESSAGE || signed != UNKNOWN) {
            return format;
        }
        if (ArchiveKind.isArchive(beginning) && !lower.endsWith(".olm")) {
            return DOCUMENT.matcher(lower).matches() ? UNKNOWN : ARCHIVE;
        }
        return byName(lower).orElse(format);
    }

    private static FileFormat bySignature(String name, String text) {
        if (text.startsWith(OLE)) {
            boolean isMessage = name.matches(".*\\.(msg|oft|eml)") || text.contains(MSG_STREAM);
            return isMessage ? MSG : UNKNOWN;
        }
        return switch (text) {
            case String it when it.startsWith("\0\5\26\7") -> APPLE_DOUBLE;
            case String it when it.startsWith("CRYPTED\3\7") -> MAIL_CRYPT;
            case String it when it.startsWith("!BDN") -> PST;
            case String it when it.startsWith("\u00CF\u00AD\u0012\u00FE") -> DBX;
            case String it when it.startsWith("7z\u00BC\u00AF'\u001C") -> SEVEN_ZIP;
            case String it when it.startsWith("Rar!\u001A\7") -> RAR;
            case String it when DBOX_LINE.matcher(it).lookingAt() -> DBOX;
            case String it when OLD_MAILBOX.matcher(it).lookingAt() -> OF_OTHER_PROGRAM;
            case String it when ENCRYPTION.matcher(it).lookingAt() -> ENCRYPTED;
            case String it when it.startsWith("PK\3\4") && !DOCUMENT.matcher(name).matches() ->
                    name.endsWith(".olm") ? OF_OTHER_PROGRAM : ARCHIVE;
            case String it when it.startsWith("ustar", 257) -> ARCHIVE;
            default -> UNKNOWN;
        };
    }

    /** A store of Outlook may be encrypted or damaged, and is mail all the same. */
    private static Optional<FileFormat> byName(String name) {
        return Optional.ofNullable(
                switch (name.substring(name.lastIndexOf('.') + 1)) {
                    case "pst", "ost" -> PST;
                    case "7z" -> SEVEN_ZIP;
                    case "rar" -> RAR;
                    case "icloud" -> NOT_DOWNLOADED;
                    case String _ when ENCRYPTED_NAME.matcher(name).matches() -> ENCRYPTED;
                    case String _ when OTHER_PROGRAMS.matcher(name).matches() -> OF_OTHER_PROGRAM;
                    default -> null;
                });
    }

    private static FileFormat ofText(String name, String text, byte[] beginning) {
        MessageStart.Beginning start = MessageStart.of(beginning);
        if (start.from().isPresent()) {
            boolean isTakeout =
                    start.from().get().isOfTakeout() && isWholeAccount(name, beginning, start);
            return isTakeout ? TAKEOUT : MBOX;
        }
        int length = Emlx.lengthLine(text);
        if (length > 0 && new MessageStart(new Lookahead(beginning)).lines(length).hasField()) {
            return EMLX;
        }
        return switch (start.lines()) {
            case MAIL_HEADER, MAIL_FIELD -> MESSAGE;
            case FIELD -> isText(text.split("\n\r?\n", 2)[0]) ? FIELDS : UNKNOWN;
            case NOTHING -> isText(text) ? WITHOUT_HEADER : UNKNOWN;
            case TEXT -> UNKNOWN;
        };
    }

    private static boolean isText(String text) {
        long controls = text.chars().filter(c -> c < ' ' && "\t\r\n\u001B".indexOf(c) < 0).count();
        return controls <= 1 + text.length() / CONTROLS_ONE_IN;
    }

    /**
     * Takeout writes one file for the whole account, or one for each label. The latter has the name
     * of a label that all of its messages have, and is an ordinary mbox file.
     */
    private static boolean isWholeAccount(
            String name, byte[] beginning, MessageStart.Beginning start) {
        return HeaderBlock.of(Arrays.copyOfRange(beginning, start.header(), beginning.length))
                .first(TakeoutLabels.FIELD)
                .map(HeaderField::text)
                .filter(labels -> !TakeoutLabels.isAmong(FolderPath.withoutEnding(name), labels))
                .isPresent();
    }
}
