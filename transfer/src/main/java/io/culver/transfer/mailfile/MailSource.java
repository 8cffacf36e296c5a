package io.culver.transfer.mailfile;

import io.culver.file.Presence;
import io.culver.model.DataSize;
import io.culver.transfer.mailfile.tree.Origin;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/** A source of mail to import: files, or folders of another IMAP server. */
public interface MailSource {
    /**
     * Larger messages are reported and left out, because an import has a message whole in memory.
     * Exchange accepts up to 150 MiB.
     */
    DataSize MAX_MESSAGE = DataSize.ofMebibytes(256);

    /**
     * Describes the source before it is read, such as {@code Thunderbird profile: 14 folders,
     * 20,311 messages}.
     */
    String describe() throws IOException;

    /** The size of everything to read, for the progress bar. */
    DataSize size() throws IOException;

    /**
     * Passes all folders and messages to the visitor. Unreadable parts are reported to it and
     * skipped.
     *
     * @throws IOException if nothing more can be read
     */
    void read(MailVisitor visitor) throws IOException;

    /** Mail in files. {@code docs/reference/import-formats.md} lists the formats. */
    static MailSource of(Path path, Clock clock) throws IOException {
        return of(path, false, Optional.empty(), clock);
    }

    /**
     * Mail in files.
     *
     * @param isWholeInRoot whether the folder {@code ""} gets all mail of a Gmail account, or only
     *     that of its inbox
     * @param names the charset of file names that are not in UTF-8; guessed if empty
     */
    static MailSource of(Path path, boolean isWholeInRoot, Optional<Charset> names, Clock clock)
            throws IOException {
        if (!Presence.exists(path)) {
            throw new NoSuchFileException(path.toString());
        }
        return of(new Origin.OnDisk(path), isWholeInRoot, names, clock);
    }

    /** The same for any origin, such as an upload. */
    static MailSource of(Origin origin, boolean isWholeInRoot, Optional<Charset> names, Clock clock)
            throws IOException {
        return new MailFiles(origin, isWholeInRoot, names, clock);
    }
}
