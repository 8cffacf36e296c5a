package io.culver.node.frame.file;

import java.time.Duration;

/** The bounds of stored files. */
public final class FileLimits {
    /** How long a file stays after its last octet was written. */
    static final Duration AGE = Duration.ofDays(2);

    /** The files of one caller. */
    static final int FILES = 100;

    /** The octets of all files of one caller: more than the largest mailboxes have. */
    static final long OCTETS = 100L << 30;

    /** As those of messages. */
    static final int CHUNK_OCTETS = 128 * 1024;

    /** Chunks that are recorded before they are written, so that a crash leaves none unknown. */
    static final int RESERVED_CHUNKS = 64;

    /** Rows that are read at once. */
    static final int PAGE = 500;

    static final int NAME_LENGTH = 255;

    private FileLimits() {}
}
