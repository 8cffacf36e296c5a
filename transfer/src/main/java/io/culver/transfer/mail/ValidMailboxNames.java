package io.culver.transfer.mail;

import io.culver.model.MailboxName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Finds valid mailbox names for folders whose names are not valid for a mailbox. */
final class ValidMailboxNames {
    /**
     * How many octets of a shortened level remain before its hash; a third of that if the whole
     * name is too long.
     */
    private static final int LEVEL_KEPT = 60;

    private ValidMailboxNames() {}

    /** The name itself if it is valid, else a similar one. */
    static MailboxName nearest(String name) {
        try {
            return new MailboxName(name);
        } catch (IllegalArgumentException invalid) {
            return corrected(name);
        }
    }

    private static MailboxName corrected(String name) {
        List<String> levels = new ArrayList<>();
        for (String level : name.split("/", -1)) {
            String plain = level.replaceAll("[\\p{Cc}\\u2028\\u2029\\p{Cs}]", "_");
            if (!plain.isEmpty()) {
                levels.add(
                        plain.equals(".") || plain.equals("..") ? plain.replace('.', '_') : plain);
            }
        }
        while (levels.size() > MailboxName.MAX_LEVELS) {
            String last = levels.removeLast();
            levels.add(levels.removeLast() + "_" + last);
        }
        boolean isTooLong = octets(String.join("/", levels)) > MailboxName.MAX_OCTETS;
        levels.replaceAll(level ->
                octets(level) > MailboxName.MAX_LEVEL_OCTETS
                                || (isTooLong && octets(level) > LEVEL_KEPT)
                        ? shortened(level, isTooLong ? LEVEL_KEPT / 3 : LEVEL_KEPT)
                        : level);
        String corrected = String.join("/", levels);
        return new MailboxName(
                corrected.isEmpty() || octets(corrected) > MailboxName.MAX_OCTETS
                        ? "Folder " + hash(name)
                        : corrected);
    }

    private static String shortened(String level, int kept) {
        int end = 0;
        while (end < level.length()) {
            int next = end + Character.charCount(level.codePointAt(end));
            if (octets(level.substring(0, next)) > kept) {
                break;
            }
            end = next;
        }
        return level.substring(0, end) + "~" + hash(level);
    }

    private static String hash(String name) {
        return HexFormat.of().toHexDigits(name.hashCode());
    }

    private static int octets(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
