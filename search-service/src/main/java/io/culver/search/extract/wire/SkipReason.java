package io.culver.search.extract.wire;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Why text of an attached document is missing in the index. */
public enum SkipReason {
    /** The document is too large. */
    SIZE,
    /** The previous documents of the message were too many, had too much text or took too long. */
    MESSAGE,
    /** Reading the document took too long. */
    TIME,
    /** The worker ran out of memory. */
    MEMORY,
    /** The worker crashed. */
    CRASH,
    /** The worker's response was malformed or too long. */
    ANSWER,
    /**
     * The document has too much text, unpacks to too much data or is nested too deeply. The text
     * before that may be indexed.
     */
    EXPANSION,
    /**
     * The document is damaged, or its encoding or format is unsupported. The text before the damage
     * may be indexed.
     */
    CORRUPT,
    /** The document requires a password. */
    ENCRYPTED,
    /** No worker could be started, or write the document, which is a fault of the machine. */
    START,
    /** Documents are not read: {@code culver.search.attachments} is off. */
    OFF,
    /** The stored message is damaged. Its own text may be missing, too. */
    DAMAGED;

    static Optional<SkipReason> of(String label) {
        return Arrays.stream(values()).filter(reason -> reason.label().equals(label)).findFirst();
    }

    /** Whether the worker ended for no known cause. A crashing JVM prints into its response. */
    public boolean isCrash() {
        return this == CRASH || this == ANSWER;
    }

    /** The position of this reason's bit in the numbers that indexes store. Must never change. */
    public int bit() {
        return switch (this) {
            case SIZE -> 0;
            case MESSAGE -> 1;
            case TIME -> 2;
            case MEMORY -> 3;
            case CRASH -> 4;
            case ANSWER -> 5;
            case EXPANSION -> 6;
            case CORRUPT -> 7;
            case ENCRYPTED -> 8;
            case START -> 9;
            case OFF -> 10;
            case DAMAGED -> 11;
        };
    }

    /** The value of the metrics' label {@code reason}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
