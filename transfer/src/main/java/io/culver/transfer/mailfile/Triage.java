package io.culver.transfer.mailfile;

import io.culver.transfer.mailfile.tree.CompressedFile;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Decides which files of a source are mail. Content comes first: a name neither makes a file mail,
 * nor hides that it is. Name and place decide whether what is not mail is left out, skipped or
 * ignored: where only mail belongs, it is left out, and the import is not complete.
 */
final class Triage {
    private static final String NOT_A_MESSAGE =
            "is in the place of a message, but has no header: it may be damaged or encrypted";

    private static final Pattern MBOX_NAME = Pattern.compile("(?:.*\\.)?(?:mbox|mbx|mbs)");
    private static final Pattern DELETED_IN_MH = Pattern.compile("[,#]\\d+");

    /** An ending that is not one of mail. */
    private static final Pattern OTHER_ENDING =
            Pattern.compile(".*\\.(?!(?:txt|mbox|mbx|mbs|bak|old)$)[a-z][a-z0-9]{1,5}");

    private static final Pattern OF_PROGRAMS =
            Pattern.compile(
                    "\\..*|.*\\.(msf|dat|toc|idx|index|ini|plist|db|lock|snm|fol|json|js|sqlite.*)"
                            + "|table_of_contents|filterlog\\.html|subscriptions|lock"
                            + "|(dovecot|courierimap|maildir|culver-|cyrus\\.).*");

    private static final Pattern PROGRAMS_DIRECTORY =
            Pattern.compile("courierimap.*|\\.imap|\\.notmuch");

    private final Optional<String> oneFile;
    private final Set<String> paths;
    private final AppleAttachments attachments;
    private final SortedSet<String> maildirs = new TreeSet<>();
    private final Set<String> mhFolders = new HashSet<>();

    /**
     * @param oneFile the name of the file, if the source is a single file
     * @param formats the files of the source
     * @param parts its directories named {@code cur} and {@code new}
     */
    Triage(
            Optional<String> oneFile,
            Map<String, FileFormat> formats,
            Set<String> parts,
            AppleAttachments attachments) {
        this.oneFile = oneFile;
        this.paths = formats.keySet();
        this.attachments = attachments;
        Set<String> ordinary = new HashSet<>(); // a user's folder may be named "new"
        formats.forEach((path, format) -> {
            String name = name(path);
            boolean isMh = format == FileFormat.MESSAGE && isNumber(name);
            if (isMh || MhSequences.FILES.contains(name)) {
                mhFolders.add(Item.parent(path));
            } else if (name.endsWith(".eml") || isMboxFile(name, format)) {
                ordinary.add(Item.parent(path));
            }
        });
        parts.stream()
                .filter(part -> Item.name(part).equals("cur") || !ordinary.contains(part))
                .forEach(part -> maildirs.add(Item.parent(part)));
    }

    /** The directories of Maildir folders, also of empty ones. */
    SortedSet<String> maildirs() {
        return maildirs;
    }

    /** Whether this is named as a message of a Maildir, and is where these are. */
    static boolean isDelivered(String path) {
        return isPart(Item.parent(path)) && MaildirName.isUsual(Item.name(path));
    }

    static boolean isPart(String directory) {
        return Item.name(directory).equals("cur") || Item.name(directory).equals("new");
    }

    /**
     * Whether a file with this beginning may be an mbox file whose first line is missing or odd.
     */
    static boolean mayHideMbox(String path, String fileName, FileFormat format) {
        String name = plain(fileName);
        if (isPart(Item.parent(path)) || name.endsWith(".eml") || name.endsWith(".emlx")) {
            return false;
        }
        return format == FileFormat.MESSAGE
                ? !isNumber(name) && !MaildirName.isUsual(name)
                : isUnclear(format) && !OTHER_ENDING.matcher(name).matches();
    }

    private static boolean isUnclear(FileFormat format) {
        return format == FileFormat.UNKNOWN
                || format == FileFormat.FIELDS
                || format == FileFormat.WITHOUT_HEADER;
    }

    /** The decision for a file that need not be opened for it. */
    Optional<Item> byPlace(String path) {
        String directory = Item.parent(path);
        boolean isOfMaildir = maildirs.contains(Item.parent(directory));
        Optional<String> copies = Debris.copies(path);
        if (Debris.isIgnored(path) || attachments.hasOwner(path)) {
            return Optional.of(new Item(path, FileKind.IGNORED));
        }
        if (copies.isPresent()) {
            return skipped(
                    copies.get(), "has deleted files or copies: import it by itself if needed");
        }
        if (attachments.isOrphan(path)) {
            return skipped(path, "is an attachment of a message that Apple Mail no longer has");
        }
        if (isOfMaildir && Item.name(directory).equals("tmp")) {
            return skipped(path, "is a message whose delivery was not finished");
        }
        if (isOfMaildir && isPart(directory) && Item.name(path).startsWith(".")) {
            return name(path).endsWith(".icloud") ? Optional.empty() : skipped(path, "is hidden");
        }
        return mhFolders.contains(directory) && DELETED_IN_MH.matcher(name(path)).matches()
                ? skipped(path, "was deleted in MH")
                : Optional.empty();
    }

    private static Optional<Item> skipped(String path, String reason) {
        return Optional.of(new Item(path, FileKind.SKIPPED, reason));
    }

    /**
     * Whether a file that cannot be opened is of no interest: Thunderbird's lock is a dead link.
     */
    boolean isLock(String path) {
        return name(path).equals("lock");
    }

    Item of(String path, FileFormat format) {
        return byPlace(path).orElseGet(() -> byContent(path, format));
    }

    private Item byContent(String path, FileFormat format) {
        String name = name(path);
        String directory = Item.parent(path);
        Optional<String> obstacle = format.obstacle();
        if (obstacle.isPresent()) {
            return new Item(path, FileKind.LEFT_OUT, obstacle.get());
        }
        if (format == FileFormat.APPLE_DOUBLE) {
            return new Item(path, FileKind.IGNORED);
        }
        if (isPart(directory)
                && maildirs.contains(Item.parent(directory))
                && !isMboxFile(name, format)) {
            return message(path, format, FileKind.MAILDIR);
        }
        if (format == FileFormat.EMLX || name.endsWith(".emlx")) {
            return message(path, format, FileKind.EMLX);
        }
        boolean isMh = mhFolders.contains(directory) && isNumber(name);
        if (isMh || name.endsWith(".eml") || MaildirName.hasFlags(name)) {
            FileKind single = isMh ? FileKind.MH : FileKind.MESSAGE;
            return message(path, format, format.isMbox() ? FileKind.MESSAGES : single);
        }
        return anywhere(path, name, format);
    }

    /** A file in a place where only a message belongs. */
    private static Item message(String path, FileFormat format, FileKind kind) {
        boolean isMessage =
                format != FileFormat.UNKNOWN
                        && (format != FileFormat.WITHOUT_HEADER || kind == FileKind.MAILDIR);
        return isMessage ? new Item(path, kind) : new Item(path, FileKind.LEFT_OUT, NOT_A_MESSAGE);
    }

    private Item anywhere(String path, String name, FileFormat format) {
        boolean isAlone = oneFile.isPresent();
        boolean isNamedMbox = MBOX_NAME.matcher(name).matches() || paths.contains(path + ".msf");
        if (format == FileFormat.TAKEOUT) {
            return new Item(path, FileKind.TAKEOUT);
        }
        if (format == FileFormat.MBOX || (isNamedMbox && format != FileFormat.EMPTY)) {
            return new Item(path, FileKind.MBOX);
        }
        if (format == FileFormat.MESSAGE || (isAlone && format == FileFormat.FIELDS)) {
            return name.startsWith(".") && !isAlone
                    ? new Item(path, FileKind.SKIPPED, "is hidden")
                    : new Item(path, FileKind.MESSAGE);
        }
        String directory = Item.parent(path);
        boolean isOfProgram =
                OF_PROGRAMS.matcher(name).matches()
                        || PROGRAMS_DIRECTORY.matcher(Item.name(directory)).matches()
                        || (format == FileFormat.EMPTY && maildirs.contains(directory));
        if (isOfProgram && !isAlone && !isNamedMbox) {
            return new Item(path, FileKind.IGNORED);
        }
        return format == FileFormat.EMPTY && (isNamedMbox || isAlone || name.indexOf('.') < 0)
                ? new Item(path, FileKind.EMPTY)
                : new Item(path, FileKind.SKIPPED, "is not mail");
    }

    /** Names of messages in a Maildir have a dot. */
    private static boolean isMboxFile(String name, FileFormat format) {
        return format.isMbox()
                && !MaildirName.isUsual(name)
                && !isNumber(name)
                && (name.indexOf('.') < 0 || MBOX_NAME.matcher(name).matches());
    }

    private static boolean isNumber(String name) {
        return MhSequences.number(name).isPresent();
    }

    private String name(String path) {
        return plain(oneFile.orElse(Item.name(path)));
    }

    private static String plain(String name) {
        return CompressedFile.withoutEnding(name).toLowerCase(Locale.ROOT);
    }
}
