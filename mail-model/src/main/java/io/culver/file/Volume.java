package io.culver.file;

import java.io.File;
import java.nio.file.Path;

/**
 * The file system of a directory. Its <i>reserve</i> stays free, so that mail can still be deleted
 * when it is full. The alarm {@code CulverDiskNearlyFull} must fire before the reserve is reached.
 *
 * @param size in octets; zero if the system does not report it
 */
public record Volume(File directory, long size) {
    /** A small volume keeps a fifth, up to this much. */
    private static final long SMALL_RESERVE = 256L << 20;

    /** A large one keeps a twentieth, up to this much: it may be shared with other programs. */
    private static final long LARGE_RESERVE = 1L << 30;

    /** The directory must exist. */
    public static Volume of(Path directory) {
        return new Volume(directory.toFile(), directory.toFile().getTotalSpace());
    }

    /** The octets that this user may still write. */
    public long free() {
        return size == 0 ? Long.MAX_VALUE / 2 : directory.getUsableSpace();
    }

    public long reserve() {
        return size == 0
                ? LARGE_RESERVE
                : Math.clamp(size / 20, Math.min(size / 5, SMALL_RESERVE), LARGE_RESERVE);
    }

    /**
     * Whether files beside the store, such as search indexes, may grow. They may take a quarter of
     * the reserve, so that the last mail that was accepted can be searched.
     */
    public boolean hasRoomBesideStore() {
        return roomBesideStore() >= 0;
    }

    /** The octets by which such files may grow. Can be negative. */
    public long roomBesideStore() {
        return free() - reserve() / 4 * 3;
    }
}
