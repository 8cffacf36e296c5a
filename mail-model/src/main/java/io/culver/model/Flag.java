package io.culver.model;

import java.util.List;
import java.util.Locale;

/**
 * A system flag or keyword. Comparison ignores case; a mailbox keeps the first spelling of a
 * keyword. RFC 9051 §2.3.2
 */
public final class Flag implements Comparable<Flag> {
    /** Our own limit on keywords, in octets. */
    public static final int MAX_LENGTH = 64;

    public static final Flag ANSWERED = new Flag("\\Answered");
    public static final Flag DELETED = new Flag("\\Deleted");
    public static final Flag DRAFT = new Flag("\\Draft");

    /** The message has a file for its reader. The server sets it, so no limit counts it. */
    public static final Flag HAS_ATTACHMENT = of("$HasAttachment");

    public static final Flag FLAGGED = new Flag("\\Flagged");
    public static final Flag SEEN = new Flag("\\Seen");

    /** The system flags that can be stored. */
    public static final List<Flag> SYSTEM = List.of(ANSWERED, FLAGGED, DELETED, SEEN, DRAFT);

    private final String name;
    private final String folded;

    private Flag(String name) {
        this.name = name;
        this.folded = name.toLowerCase(Locale.ROOT);
    }

    /**
     * A system flag or a keyword.
     *
     * @throws IllegalArgumentException if the name is neither: an unknown {@code \name}, a name
     *     that is not an atom, or one longer than {@link #MAX_LENGTH}
     */
    public static Flag of(String name) {
        if (name.startsWith("\\")) {
            return systemFlag(name);
        }
        if (name.isEmpty() || name.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("keyword length out of range: " + name.length());
        }
        for (int i = 0; i < name.length(); i++) {
            if (!isAtomChar(name.charAt(i))) {
                throw new IllegalArgumentException("not an atom at " + i);
            }
        }
        return new Flag(name);
    }

    private static Flag systemFlag(String name) {
        // equalsIgnoreCase would accept U+017F for an s.
        String folded = name.toLowerCase(Locale.ROOT);
        for (Flag flag : SYSTEM) {
            if (flag.folded.equals(folded)) {
                return flag;
            }
        }
        throw new IllegalArgumentException("not a system flag that can be stored");
    }

    /** {@code ATOM-CHAR} RFC 9051 §9 */
    private static boolean isAtomChar(char c) {
        return c > ' ' && c < 0x7F && "(){%*\"\\]".indexOf(c) < 0;
    }

    public String name() {
        return name;
    }

    public boolean isSystem() {
        return name.startsWith("\\");
    }

    /** System flags come before all keywords, including those that begin with {@code $}. */
    @Override
    public int compareTo(Flag other) {
        return isSystem() == other.isSystem()
                ? folded.compareTo(other.folded)
                : Boolean.compare(other.isSystem(), isSystem());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Flag flag && folded.equals(flag.folded);
    }

    @Override
    public int hashCode() {
        return folded.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
