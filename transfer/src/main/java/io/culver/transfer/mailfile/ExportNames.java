package io.culver.transfer.mailfile;

import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The rules for the path of a mailbox in any export, be it a directory or an archive.
 *
 * @param isFile whether a path is that of a file which the index lacks
 */
record ExportNames(ExportIndex index, Predicate<String> isFile) {
    /** The longest file name in octets, on most file systems. */
    private static final int LEVEL_MAX = 255;

    /** How many characters of the mailbox's name a replacement name begins with. */
    private static final int KEPT = 20;

    /** To mail programs, a directory that contains one of these is a Maildir. */
    private static final Set<String> RESERVED = Set.of("cur", "new", "tmp");

    boolean isFree(String place) {
        String within = place.endsWith(".mbox") ? place : place + "/cur/";
        if (Debris.isIgnored(within) || Debris.copies(within).isPresent()) {
            return false; // an import would pass over it
        }
        for (String level : place.split("/", -1)) {
            boolean isTooLong = level.getBytes(StandardCharsets.UTF_8).length > LEVEL_MAX;
            if (isTooLong || RESERVED.contains(level) || level.startsWith(ExportIndex.FILE)) {
                return false;
            }
        }
        int end = place.indexOf('/');
        while (end >= 0) { // no directory above may be another mailbox or a file
            String above = place.substring(0, end);
            if (index.isTaken(above) || isFile.test(above)) {
                return false;
            }
            end = place.indexOf('/', end + 1);
        }
        return !index.isTaken(place);
    }

    /** A name for a mailbox whose own is not free. */
    static String shortened(String name) {
        String plain = name.replaceAll("[^A-Za-z0-9 _-]", "_");
        int end =
                plain.offsetByCodePoints(
                        0, Math.min(KEPT, plain.codePointCount(0, plain.length())));
        return plain.substring(0, end)
                + "~"
                + ContentDigest.of(Octets.ofUtf8(name)).substring(0, 12);
    }
}
