package io.culver.transfer.mailfile;

import io.culver.model.Flag;
import io.culver.model.ModifiedUtf7;
import java.util.Optional;

/** Converts keywords in files to valid IMAP keywords. */
final class Keyword {
    private Keyword() {}

    /**
     * Encodes letters beyond ASCII as Thunderbird does, and replaces invalid characters. Empty for
     * a system flag, or if no valid character is left.
     */
    static Optional<Flag> of(String name) {
        boolean isAscii = name.chars().allMatch(c -> c < 0x80);
        String ascii = isAscii ? name.strip() : ModifiedUtf7.encode(name.strip());
        String atom = ascii.replaceAll("[^!-~]|[(){%*\"\\]]", "_");
        boolean isAllInvalid = atom.matches("_+") && !atom.equals(name.strip());
        boolean isKeyword = !atom.isEmpty() && !atom.contains("\\") && !isAllInvalid;
        return isKeyword
                ? Optional.of(Flag.of(atom.substring(0, Math.min(atom.length(), Flag.MAX_LENGTH))))
                : Optional.empty();
    }
}
