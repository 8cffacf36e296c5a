package io.culver.storage.embedded;

import io.culver.file.PrivateFiles;
import io.culver.model.Release;
import io.culver.storage.UnusableStoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The number in the file {@code FORMAT}. Each release refuses a number above those that it knows.
 *
 * @param flags the sum of the {@link Flag}s that are set
 * @param release the {@linkplain Release#number number} of the release whose upgrade was finalized
 *     last; 0 before the first such upgrade
 */
record StoreFormat(int flags, int release) {
    /** What a store may contain. */
    enum Flag {
        /** Small messages are in the order of their email ids. */
        SMALL_MESSAGES(1),
        /** Some mail may be in a bucket only. */
        BUCKET(2),
        SITE(4),
        HOLDS(8),
        ENCRYPTED(16),
        /** Chunks may have decoded base64. */
        BASE64(32);

        private final int bit;

        Flag(int bit) {
            this.bit = bit;
        }
    }

    /** The last format whose file was not synced, so that a power cut could leave it empty. */
    static final StoreFormat EARLIEST = new StoreFormat(0, 0);

    private static final String PREFIX = "culver-store ";

    /** The number of {@link #EARLIEST}, to which the flags are added. */
    private static final int FIRST = 2;

    /** The release is in the digits before the last three. */
    private static final int RELEASE_UNIT = 1_000;

    private static final int ALL_FLAGS = (1 << Flag.values().length) - 1;

    static Path file(Path directory) {
        return directory.resolve("FORMAT");
    }

    /**
     * Reads the format of a data directory.
     *
     * @throws UnusableStoreException if it is missing, damaged or of a later release
     */
    static StoreFormat read(Path directory) throws IOException {
        Path file = file(directory);
        String text = Files.exists(file) ? DataDirectory.text(file).strip() : "";
        int number =
                text.matches(PREFIX + "[0-9]{1,9}")
                        ? Integer.parseInt(text.substring(PREFIX.length()))
                        : 0;
        var format = new StoreFormat(number % RELEASE_UNIT - FIRST, number / RELEASE_UNIT);
        if (format.flags > ALL_FLAGS || format.release > Release.latest().number()) {
            throw new UnusableStoreException(
                    "data directory %s was written by a newer Culver (format %s, this one is %s): run that version; if there was none, %s is damaged"
                            .formatted(directory, number, Release.latest(), file));
        }
        if (format.flags < 0) {
            throw new UnusableStoreException(
                    "%s is missing, damaged or not Culver's: if this is your store, its mail is untouched; write the line '%s' into that file"
                            .formatted(file, EARLIEST.with(Flag.SMALL_MESSAGES).text()));
        }
        return format;
    }

    void write(Path directory) throws IOException {
        PrivateFiles.write(file(directory), text() + "\n");
    }

    private String text() {
        return PREFIX + (release * RELEASE_UNIT + FIRST + flags);
    }

    boolean has(Flag flag) {
        return (flags & flag.bit) != 0;
    }

    StoreFormat with(Flag flag) {
        return new StoreFormat(flags | flag.bit, release);
    }

    StoreFormat without(Flag flag) {
        return new StoreFormat(flags & ~flag.bit, release);
    }

    /** Release 0.7 has flags for its formats, and knows no number. */
    StoreFormat withFormatsOf(Release other) {
        int number = Release.V0_7.isBefore(other) ? other.number() : 0;
        return new StoreFormat(flags, number).with(Flag.SMALL_MESSAGES).with(Flag.BASE64);
    }

    /** As {@link io.culver.storage.StoreMarks#release}. */
    Release mark() {
        return Release.ofMark(release);
    }
}
