package io.culver.transfer.mailfile;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** What operating systems and file servers leave among mail, known by its path. */
final class Debris {
    /** An export may have a mailbox {@code ._x.mbox}, so such a file is known by its content. */
    private static final Pattern FILE =
            Pattern.compile(
                    "\\._(?!.*\\.mbox$).*|\\.ds_store|\\.localized|icon\r|(eh)?thumbs\\.db|desktop\\.ini"
                            + "|\\.directory|(parent\\.|\\.parent)lock"
                            // Streams of NTFS, as Samba and WSL store them
                            + "|.*[:\uF022\uF03A](zone\\.identifier|afp_\\w+|com\\.\\w+\\.\\w+|encryptable)"
                            + "(.\\$data)?");

    /** These hold attributes, thumbnails, and beginnings of messages for desktop search. */
    private static final Pattern OF_ATTRIBUTES =
            Pattern.compile(
                    "__macosx|\\.apple(double|desktop|db)|\\.spotlight-v100|\\.fseventsd"
                            + "|\\.temporaryitems|@eadir|\\.@__thumb|system volume information"
                            + "|.*\\.mozmsgs");

    /** These hold deleted files, or older copies of all. */
    private static final Pattern OF_COPIES =
            Pattern.compile(
                    "\\$recycle\\.bin|[#@.]recycle|[#~]snapshot|\\.snapshots?|@recently-snapshot"
                            + "|\\.zfs|\\.trashes|\\.trash-\\d+|\\.stversions|\\.git");

    /** What a folder of Maildir++ has, which may have any name that begins with a dot. */
    private static final Pattern OF_MAILDIR =
            Pattern.compile("cur|new|tmp|maildirfolder|(dovecot|courierimap|culver-).*");

    private Debris() {}

    /** A file that is of no interest, or one in a directory of such files. */
    static boolean isIgnored(String path) {
        return FILE.matcher(Item.name(path).toLowerCase(Locale.ROOT)).matches()
                || above(path, OF_ATTRIBUTES).isPresent();
    }

    /** The recycle bin or snapshot that has this file. */
    static Optional<String> copies(String path) {
        return above(path, OF_COPIES);
    }

    private static Optional<String> above(String path, Pattern directory) {
        String[] levels = path.split("/", -1);
        int end = -1;
        for (int i = 0; i < levels.length - 1; i++) {
            end += 1 + levels[i].length();
            if (directory.matcher(levels[i].toLowerCase(Locale.ROOT)).matches()
                    && !(levels[i].startsWith(".")
                            && OF_MAILDIR.matcher(levels[i + 1]).matches())) {
                return Optional.of(path.substring(0, end));
            }
        }
        return Optional.empty();
    }
}
