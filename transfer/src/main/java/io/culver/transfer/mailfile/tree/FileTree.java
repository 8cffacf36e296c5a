package io.culver.transfer.mailfile.tree;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The files and folders of a directory or an archive, or a single file. */
public interface FileTree extends Closeable {
    /**
     * A file or a folder.
     *
     * @param path its path from the root, with {@code /} between levels
     * @param size the size of its content; empty if the archive does not have it beforehand
     */
    record Entry(String path, boolean isFolder, OptionalLong size, Optional<Instant> modified) {}

    /** The content of a file. It can be opened only while {@link Visitor#entry} runs. */
    interface Content {
        InputStream open() throws IOException;
    }

    /** Receives the entries. */
    interface Visitor {
        void entry(Entry entry, Content content) throws IOException;

        /** Something cannot be read. {@code where} names it for the user. */
        void fault(String where, String reason);

        /** The archive is damaged at an unknown place: any entry so far may have been wrong. */
        default void distrust(String where, String reason) {
            fault(where, reason);
        }
    }

    /** Whether this is an archive, not a directory or a single file. */
    boolean isArchive();

    /** How many octets there are to read, for a progress bar. */
    long octets();

    /**
     * Passes all entries to the visitor, always in the same order. Whatever the visitor throws,
     * except {@link Faults.Stop}, is reported as a fault of the current entry, and the next entry
     * follows.
     */
    void forEach(Visitor visitor) throws IOException;

    /**
     * The contents of these files, which can be opened at any time until the tree is closed. Files
     * that do not exist are left out.
     */
    Map<String, Content> keep(Set<String> paths) throws IOException;

    /** Opens a directory, an archive or a single file. */
    static FileTree of(Origin origin, NameCharset names) throws IOException {
        // What Outlook for Mac exports is a zip file, but none of its files is of any use alone.
        if (origin.isDirectory()
                || origin.path().toString().toLowerCase(Locale.ROOT).endsWith(".olm")) {
            return origin.files(names);
        }
        return switch (ArchiveKind.of(origin)) {
            case NONE -> origin.files(names);
            case ZIP -> ZipTree.open(origin, names);
            case TAR -> new StreamedArchive(origin, ArchiveKind.TAR, names);
        };
    }
}
