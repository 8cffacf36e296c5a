package io.culver.transfer.mailfile.tree;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import org.apache.commons.compress.archivers.ArchiveException;
import org.apache.commons.compress.archivers.ArchiveStreamFactory;

/** The format of an archive, recognized by its first octets, because names can be wrong. */
public enum ArchiveKind {
    NONE,
    ZIP,
    /** Compressed or not. */
    TAR;

    /** Enough for the header of a tar file's first entry. */
    private static final int BEGINNING = 1024;

    /** NONE also for a file that cannot be read: it is then reported like any such file. */
    static ArchiveKind of(Origin origin) {
        try (InputStream in =
                CompressedFile.expand(Channels.newInputStream(origin.channel())).in()) {
            return of(in.readNBytes(BEGINNING));
        } catch (IOException unreadable) {
            return NONE;
        }
    }

    /** Whether these are the first octets of an archive. */
    public static boolean isArchive(byte[] beginning) {
        return of(beginning) != NONE;
    }

    private static ArchiveKind of(byte[] beginning) {
        try {
            String name = ArchiveStreamFactory.detect(new ByteArrayInputStream(beginning));
            return switch (name) {
                case ArchiveStreamFactory.ZIP, ArchiveStreamFactory.JAR -> ZIP;
                case ArchiveStreamFactory.TAR -> TAR;
                default -> NONE;
            };
        } catch (ArchiveException none) {
            return NONE;
        }
    }
}
